# One file for all members of compose.yaml: each has its name in its environment.
node: ${MUSTER_NAME}
members: [n1, n2, n3]
bootstrap: all
state: /var/lib/muster/state
store: {host: redis}
health: {file: member-health.json, max_age: none}  # nothing rewrites this demo file
recovery_actions: {safe_mode: {runs_on: leader}}
actions: {default: [/bin/true]}
