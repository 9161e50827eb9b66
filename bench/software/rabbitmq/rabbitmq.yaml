# Install: apt install rabbitmq-server python3-pika
# Needs: /usr/lib/rabbitmq/bin/rabbitmq-server /usr/bin/python3:pika
version: 2
seeds: 1
duration: 90s
cluster:
  process: command
  nodes: [client]
  config:
    run: [/usr/bin/python3, publisher.py]
    events: {confirmed: '^confirmed'}
  groups:
    mq:
      nodes: 3
      run: [/usr/lib/rabbitmq/bin/rabbitmq-server]
      files: {/etc/rabbitmq/rabbitmq.conf: rabbitmq.conf}
      env: {RABBITMQ_ERLANG_COOKIE: secret, RABBITMQ_LOGS: "-", RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: "-setcookie secret"}
      ready: {output: Server startup complete}
timeline:
  - {at: 65s, crash: mq1, for: 5s}   # for an earlier crash, see lost-feature-flags.yaml
  - {at: 77s, partition: [[mq2], [mq1, mq3]], for: 4s}
expect:
  - {event: confirmed, at_least: 5}
  - {event: confirmed, after: 81s}
