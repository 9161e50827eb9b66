version: 2
include: system.inc.yaml
disk: {model: durable}
cluster: {nodes: 2}
