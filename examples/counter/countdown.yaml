version: 2
seeds: 1
duration: 8s
cluster: {process: command, nodes: 2, config: {run: [./countdown]}}
