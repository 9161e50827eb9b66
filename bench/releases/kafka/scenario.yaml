version: 2
include: system.inc.yaml
