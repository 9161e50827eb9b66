# The other scenarios cover I/O errors, and faults during the first commit.
version: 2
include: system.inc.yaml
cluster: {config: {run: [node, overlapping.js]}}
fuzz: {from: 500ms}
