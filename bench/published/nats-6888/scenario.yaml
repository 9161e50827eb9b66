# A stream with three replicas still exists after the faults.
version: 2
duration: 40s
cluster:
  process: command
  nodes: [client]
  config:
    run: [python3, stream_publisher.py]
    events: {listed: '^streams: (\d+)$'}
  groups:
    nats:
      nodes: 3
      run: [nats-server, -c, /etc/nats.conf]
      files:
        /etc/nats.conf:
          text: |
            server_name: $(MUSTER_NODE)
            ping_interval: 3s
            jetstream {store_dir: "$(MUSTER_STATE)", sync_interval: always}
            cluster {name: c, port: 6222, routes: [$(MUSTER_PEERS:nats://%:6222)]}
      ready: {output: Server is ready}
  script: |
    recovers_when("stream_exists", function(e)
      if e.event == "listed" then return e[1] == 1, "the stream has vanished" end
    end)
recovery: true
