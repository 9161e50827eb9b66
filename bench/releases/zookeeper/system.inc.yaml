# ZooKeeper's updates are linearizable, and Curator's LeaderLatch settles on exactly one leader.
duration: 60s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: [client1, client2]
  config:
    time: virtual
    run: [java, Client]
    ready: {output: ^ready}
    events: {latch: '^latch (true|false)'}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  groups:
    zk:
      nodes: 3
      setup:
        - sh
        - -ec
        - |
          cd "$MUSTER_STATE"
          echo "$${MUSTER_NODE#zk}" >myid
          printf '%s\n' "dataDir=$PWD" clientPort=2181 tickTime=1000 initLimit=5 syncLimit=2 snapCount=30 \
            preAllocSize=64 admin.enableServer=false >zoo.cfg
          for n in $MUSTER_PEERS; do echo "server.$${n#zk}=$n:2888:3888"; done >>zoo.cfg
      run:
        - sh
        - -c
        - cd "$MUSTER_STATE" && exec java
          org.apache.zookeeper.server.quorum.QuorumPeerMain ./zoo.cfg
      ready: {output: 'Peer state changed: \w+ - broadcast'}
      events: {leading: 'Peer state changed: leading - broadcast'}
      root: shared
      port: auto
      slow_stop: fail
  script: |
    local holds = {}
    eventually("one_latch_holder", function(e)
      if e.event == "latch" then holds[e.member] = e[1] == "true" or nil end
      if e.event ~= "end" then return end
      return holds.client1 ~= holds.client2, holds.client1 and "both lead" or "nobody leads"
    end)
disk: {model: durable}
workload: {model: register, clients: [client1, client2], every: 300ms..1s, timeout: 10s}
eventually: [clients_progress]
fuzz: {until: 30s}
