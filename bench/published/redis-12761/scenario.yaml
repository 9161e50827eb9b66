# A node can load its nodes.conf, also while the cluster is upgraded from Debian 12's Redis 7.0.
version: 2
duration: 30s
cluster:
  process: command
  nodes: [client]
  config:
    run: [redis-cli, -c, -h, redis1, -r, '-1', -i, 1, incr, counter]
    restart_after: 1s
  groups:
    redis:
      nodes: 6
      run: [/usr/bin/redis-server, /etc/cluster.conf]
      configs: {upgraded: {run: [redis-server, /etc/cluster.conf]}}
      files:
        /etc/cluster.conf:
          text: |
            dir $(MUSTER_STATE)
            protected-mode no
            save ""
            cluster-enabled yes
            cluster-node-timeout 2000
            repl-diskless-sync-delay 0
      ready: {output: Ready to accept connections}
      stop_timeout: 15s
    create:
      after: [redis]
      run:  # this fails if the cluster exists already
        - sh
        - -c
        - redis-cli --cluster create `seq -f redis%g:6379 6` --cluster-replicas 1 --cluster-yes || true
      ready: {exits: true}
  script: |
    local age = {}
    always("config_loads", function(e)
      if e.event ~= "printed" then return end
      local version = e.data:match("Redis version=(%d+%.%d+)")
      if version then age[e.member] = version == "7.0" and "old" or "new" end
      if not e.data:find("corrupted cluster config file") then return true end
      return ("the %s version on %s rejects a line%s"):format(
        age[e.member], e.member, e.data:find("shard%-id") and " with a shard id" or "")
    end)
always: [config_loads]
