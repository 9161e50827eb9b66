node: ${NODE}
members: [n1, n2, n3]
state: state
lease_ttl: 3s
heartbeat_every: 1s
health: {command: ['true']}
recovery_actions: {safe_mode: {runs_on: subject}}
actions: {default: ['true']}
