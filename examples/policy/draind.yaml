# NODE=n1 ./draind --config draind.yaml, and likewise n2 and n3. Then `touch n2.broken`.
include: settings.yaml
node: ${NODE}
members: [n1, n2, n3]
bootstrap: true
state: state-${NODE}
recording: ${NODE}.jsonl
store: {host: 127.0.0.1, port: "${REDIS_PORT:6379}"}
health: {command: [test, "!", -e, "${NODE}.broken"]}
recovery_actions:
  drain: {runs_on: leader}
  restart: {runs_on: leader}
  undrain: {runs_on: leader}
actions:
  restart: [muster-fence, --state, fence, --, sh, -c, 'rm -f $MUSTER_SUBJECT.broken']
  default: [muster-fence, --state, fence, --, sh, -c, 'echo $MUSTER_ACTION $MUSTER_SUBJECT >>log']
