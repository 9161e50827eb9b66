# A JetStream stream with three replicas keeps every acknowledged message, once per message ID, and
# a durable consumer receives each at least once.
duration: 80s
cluster:
  process: command
  nodes: [client]
  config:
    time: virtual
    run: [node, jetstream_client.js]
    env: {STORAGE: file, REPLICAS: 3}
    ready: {output: ^ready}
    events: {published: '^published (\d+)', consumed: '^consumed (\d+)'}
  groups:
    nats:
      nodes: 3
      setup:
        - sh
        - -c
        - |
          cat >"$MUSTER_STATE/nats.conf" <<END
          server_name: $MUSTER_NODE
          ping_interval: 3s
          jetstream {store_dir: "$MUSTER_STATE", sync_interval: always}
          cluster {name: c, port: 6222, routes: [nats://nats1:6222, nats://nats2:6222, nats://nats3:6222]}
          END
      run: [sh, -c, 'exec nats-server -c "$MUSTER_STATE/nats.conf"']
      ready: {output: Server is ready}
  script: |
    local published, consumed = {}, {}
    eventually("all_consumed", function(e)
      if e.event == "published" then table.insert(published, e[1]) end
      if e.event == "consumed" then consumed[e[1]] = true end
      if e.event ~= "end" then return end
      for _, item in ipairs(published) do
        if not consumed[item] then return false, "the consumer never got " .. item end
      end
      return #published > 0, "nothing was published"
    end)
workload:
  {model: set, clients: [client], operations: {add: 1}, every: 200ms..800ms, timeout: 4s, until: 50s, settle: 10s}
eventually: [clients_progress]
# Creating the stream takes some seconds, and needs all three servers.
fuzz: {nodes: [nats1, nats2, nats3], from: 10s, until: 35s}
