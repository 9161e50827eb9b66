version: 1
include: system.inc.yaml
