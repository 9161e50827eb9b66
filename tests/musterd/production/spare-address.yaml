version: 2
description: DNS faults cause no outage if one address needs no lookup
include: [members.inc.yaml]
cluster:
  script: 'require "promises" {stop = 2500, harmless = {"dns:"}}'
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {addresses: ["store:$(REDIS_PORT)", gone.test, "$(REDIS_HOST):$(REDIS_PORT)"]}
timeline:
  - {at: 9s, dns: fail, error: timeout, for: 19s}
  - {at: 10s, store: reset}
expect: [{during: [32s, 43s], leader: any}]
fuzz: {often: [dns]}
