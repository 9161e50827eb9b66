# etcd's reads, writes and transactions are linearizable, and a term has one leader, while a fourth
# member comes and goes. If the members' data differs, etcd's own check stops all clients.
include: ../../../examples/servers/etcd.inc.yaml
duration: 35s
cluster:
  nodes: [client1, client2, client3]
  config:
    run: [python3, ../../../examples/servers/etcd_client.py]
  groups:
    etcd:
      env: &settings
        ETCD_SNAPSHOT_COUNT: 20
        ETCD_SNAPSHOT_CATCHUP_ENTRIES: 5
        ETCD_MAX_WALS: 1
        ETCD_CORRUPT_CHECK_TIME: 10s
      leads: &leads
        {output: 'became leader at term (\d+)', term: 1, until: became follower|member stopped}
      events:
        snapshot_taken: saved snapshot
        wal_purged: 'purged.*\.wal'
        log_truncated: found conflict at index
        log_recovered: restarting local member
    spare:
      run: [python3, spare_member.py]
      after: [etcd]
      env: *settings
      leads: *leads
      events:
        snapshot_installed: applied snapshot
        promoted: 'done: .*promote'
        transferred: 'done: .*transfer'
        removed: 'done: .*remove'
        defragmented: 'done: .*defragment'
  script: |
    for _, name in ipairs({"snapshot_taken", "snapshot_installed", "wal_purged", "log_truncated",
                           "log_recovered", "promoted", "transferred", "removed", "defragmented"}) do
      sometimes(name, function(e) return e.event == name end)
    end
workload: {model: register, clients: [client1, client2, client3], every: 100ms..600ms, timeout: 10s}
always: [linearizable, one_leader_per_epoch]
fuzz: {nodes: [etcd1, etcd2, etcd3, spare]}
