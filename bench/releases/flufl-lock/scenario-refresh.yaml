version: 2
include: system.inc.yaml
cluster: {config: {run: [python3, refresher.py]}}
