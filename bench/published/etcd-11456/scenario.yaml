version: 2
include: ../../../examples/servers/etcd.inc.yaml
duration: 20s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  nodes: [client1, client2]
  config:
    run: [python3, etcd_lock.py]
    restart_after: 1s
    events: {locked: 'locked with (\d+) keys'}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  groups:
    etcd: {nodes: 1, root: shared, port: auto, slow_stop: fail}
  script: |
    always("holder_has_key", function(e)
      if e.event == "locked" then return e[1] == 1, "the lock was granted without its key" end
    end)
disk: {model: durable}
