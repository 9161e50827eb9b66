# Concentrates on the requests that the client repeats.
version: 2
include: scenario.yaml
fuzz: {faults: [reset, link, pause], often: [reset]}
