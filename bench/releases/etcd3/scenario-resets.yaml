# Concentrates on the requests that the client repeats.
version: 2
include: scenario.yaml
fuzz: {often: [reset, reset, link, pause], without: [others]}
