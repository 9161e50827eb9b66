# As an ordinary user, with Redis running: sh postgres.sh init 5441 5442 5443. Then, for n1 to n3:
#   sh postgres.sh watch n1 & NODE=n1 ./failoverd --config failoverd.yaml
include: failover-settings.yaml
node: ${NODE}
members: [n1, n2, n3]
restore_record: true
bootstrap: true
state: state-${NODE}
recording: ${NODE}.jsonl
store: {host: 127.0.0.1, port: "${REDIS_PORT:6379}"}
health: {file: "${NODE}.json", max_age: 2s}  # less than the policy's probe_time
actions:
  default: [muster-fence, --state, fence, --, sh, postgres.sh]
