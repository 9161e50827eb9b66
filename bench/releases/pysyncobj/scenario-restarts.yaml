# Continues past a reused term, which ends such runs of scenario.yaml.
version: 2
include: system.inc.yaml
cluster:
  config: {leads: null}
fuzz: {often: [crash, stop, stall, reset, link], without: [others]}
