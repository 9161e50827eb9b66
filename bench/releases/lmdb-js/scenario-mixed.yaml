version: 2
include: system.inc.yaml
cluster: {config: {run: [node, mixed.js]}}
fuzz: {from: 500ms}
