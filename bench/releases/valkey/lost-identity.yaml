# After a restart, Valkey 9.1.0 replaces nodes.conf with a file that it has not synced. A second
# power failure empties it on XFS, and the primary returns with a new id and without its slots.
version: 2
duration: 10s
seeds: 2
disk: {model: xfs}
cluster:
  process: command
  groups:
    app:
      nodes: 3
      run: [valkey-server, --cluster-enabled, 'yes', --appendonly, 'yes', --appendfsync, always, --protected-mode, 'no']
      ready: {port: 6379}
      events: {new_identity: No cluster configuration found}
  script: |
    local has_id = {}
    always("keeps_identity", function(e)
      if e.event ~= "new_identity" then return end
      if has_id[e.member] then return e.member .. " has started with a new id" end
      has_id[e.member] = true
      return true
    end)
timeline:
  - {at: 1s, exec: app1, run: [sh, -ec, 'valkey-cli --cluster create app1:6379 app2:6379 app3:6379 --cluster-yes']}
  - {at: 4.5s, exec: app, run: [sync]}
  - {at: 5s, crash: app1, for: 200ms}
  - {at: 7.8s, exec: app1, run: [valkey-cli, -e, set, k2, v]}  # its sync commits the rename
  - {at: 8s, crash: app1, for: 200ms}
expect_failure: keeps_identity
