# A JetStream stream with three replicas keeps every acknowledged message, once per message ID, and
# a durable consumer receives each at least once, while leaders and replicas move.
duration: 80s
cluster:
  process: command
  nodes: [client]
  config:
    run: [node, jetstream_client.js]
    env: {STORAGE: file, REPLICAS: 3}
    ready: {output: ^ready}
    events:
      published: '^published (\d+)'
      consumed: '^consumed (\d+)'
      transferred: '^done: STREAM.LEADER'
      evacuated: '^done: STREAM.PEER'
  groups:
    nats:
      nodes: 4
      files:
        /etc/nats.conf:
          text: |
            server_name: $(MUSTER_NODE)
            ping_interval: 3s
            jetstream {store_dir: "$(MUSTER_STATE)", sync_interval: always}
            cluster {name: c, port: 6222, routes: [$(MUSTER_PEERS:nats://%:6222)]}
      run: [nats-server, -c, /etc/nats.conf]
      ready: {output: Server is ready}
      events:
        stream_leader: new stream leader
        caught_up: 'Catchup for stream .* complete'
        recovered: 'Restored [1-9]\d* messages'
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
    for _, name in ipairs({"caught_up", "recovered", "transferred", "evacuated"}) do
      sometimes(name, function(e) return e.event == name end)
    end
    -- The server does not log these steps of the stream's Raft group.
    sometimes("snapshot_taken", function(e)
      return e.event == "file.renamed" and e.path:find("/S%-.*/snapshots/") ~= nil
    end)
    sometimes("log_compacted", function(e)
      return e.event == "file.removed" and e.path:find("/S%-.*%.blk$") ~= nil
    end)
workload:
  {model: set, clients: [client], operations: {add: 1}, every: 200ms..800ms, timeout: 4s, until: 50s, settle: 10s}
eventually: [clients_progress]
# Creating the stream takes some seconds, and needs all servers.
fuzz: {nodes: [nats1, nats2, nats3, nats4], from: 10s, until: 35s}
