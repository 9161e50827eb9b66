# Appends survive a crash of the process.
version: 2
include: system.inc.yaml
disk: {model: durable}
cluster: {config: {run: [node, updates.js]}}
