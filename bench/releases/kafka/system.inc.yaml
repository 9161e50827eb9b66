# With acks=all, Kafka keeps each acknowledged record once, at an offset that never changes, and a
# KRaft epoch has one leader, while replicas and voters are removed and added.
duration: 90s
cluster:
  process: command
  nodes: [client]
  config:
    run: [kafka-java, SetClient]
    env: {ACKS: all}
    ready: {output: ^ready}
    events:
      record: '^offset (\d+) holds (\d+)'
      reassigned: '^done: add replica'
      transferred: '^done: elect'
      voter_removed: '^done: remove voter'
      voter_added: '^done: add voter'
  groups:
    kafka:
      nodes: 3
      files: {/etc/kafka.properties: server.properties}
      env: {IDS: 1 2 3}
      setup:
        - kafka-java
        - kafka.tools.StorageTool
        - format
        - --config=/etc/kafka.properties
        - --cluster-id=test
        - --initial-controllers=$(IDS:%@kafka%:9093:directory%AAAAAAAAAAAA)
      run: [kafka-java, kafka.Kafka, /etc/kafka.properties]
      ready: {output: Kafka Server started}
      leads:
        output: 'Becoming the active controller at epoch (\d+)'
        term: 1
        until: Renouncing|In the new epoch
      events:
        snapshot_taken: Successfully wrote snapshot
        log_trimmed: '__cluster_metadata.*Incremented log start offset'
        log_recovered: Recovering unflushed segment
        snapshot_installed: Fully truncated the log at
        log_truncated: Truncating to offset
  script: |
    local values = {}
    always("offsets_stable", function(e)
      if e.event ~= "record" then return end
      values[e[1]] = values[e[1]] or e[2]
      return values[e[1]] == e[2], ("offset %d held %d, and then %d"):format(e[1], values[e[1]], e[2])
    end)
    for _, name in ipairs({"snapshot_taken", "snapshot_installed", "log_trimmed", "log_truncated",
                           "log_recovered", "reassigned", "transferred", "voter_added"}) do
      sometimes(name, function(e) return e.event == name end)
    end
workload:
  {model: set, clients: [client], operations: {add: 15, read: 1}, every: 200ms..1s, timeout: 10s, until: 80s, settle: 5s}
fuzz: {nodes: [kafka1, kafka2, kafka3], until: 75s}
