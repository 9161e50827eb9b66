title: NATS
group: nats
port: 4222
program: nats-server
install: version 2.10 or later of the Debian package nats-server or of the Go module github.com/nats-io/nats-server/v2
schemes: [nats]
variables: {NATS_URL: 'nats://${host}:${port}'}
is_queue: true
keys: |
  files:
    /etc/nats.conf:
      text: |
        port: ${port}
        jetstream {store_dir: "$(MUSTER_STATE)", sync_interval: always}
  setup: [sh, -c, '${bin}nats-server -t -c /etc/nats.conf ||
          { echo "to sync every message, install nats-server 2.10 or later"; exit 1; }']
  run: ['${bin}nats-server', -c, /etc/nats.conf]
  ready: {output: Server is ready}
