version: 2
duration: 6s
cluster: {process: command, nodes: 1, config: {run: [./journal], restart: always}}
fuzz: {faults: [crash]}
