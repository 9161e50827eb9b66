version: 2
include: system.inc.yaml
disk: {model: durable}
