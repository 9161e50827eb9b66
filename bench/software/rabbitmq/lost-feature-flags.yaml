# RabbitMQ 3.10 does not sync its feature_flags file. After a power failure before the kernel's
# writeback, the file is empty, and the boot fails with "{case_clause,{ok,[]}}".
version: 2
seeds: 1
duration: 20s
cluster:
  process: command
  nodes: [mq]
  config:
    run: [/usr/lib/rabbitmq/bin/rabbitmq-server]
    env: {RABBITMQ_ERLANG_COOKIE: secret, RABBITMQ_LOGS: "-", RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: "-setcookie secret"}
    ready: {output: Server startup complete}
timeline:
  - {at: 10s, crash: mq, for: 1s}
expect_failure: service_runs
