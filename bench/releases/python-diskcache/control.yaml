# Wrong on purpose: compare-and-set has no transaction.
version: 2
include: system.inc.yaml
disk: {model: durable}
cluster: {nodes: 2, config: {env: {NO_TRANSACTION: 1, PADDING: 0}}}
