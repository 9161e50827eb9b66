# NODE=n1 ./draind --config draind.yaml, and likewise n2 and n3.
include: settings.yaml
node: ${NODE}
members: [n1, n2, n3]
bootstrap: true
state: state-${NODE}
recording: ${NODE}.jsonl
store: {host: 127.0.0.1, port: "${REDIS_PORT:6379}"}
health: {file: "${NODE}.json"}
actions:
  default: [sh, -c, 'echo $MUSTER_ACTION $MUSTER_SUBJECT >>actions.log']
