# TCP needs 15 minutes to notice a silent peer, so progress is required only after a restart.
version: 2
include: system.inc.yaml
timeline:
  - {at: 22s, for: 1s, crash: all}
fuzz: {often: [reset_silent, dns, reset, crash, stop, pause], without: [others]}
