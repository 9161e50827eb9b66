# Three ZooKeeper servers without clients.
version: 2
duration: 30s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: 3
  config:
    time: virtual
    setup:
      - sh
      - -ec
      - |
        cd "$MUSTER_STATE"
        echo "$${MUSTER_NODE#n}" >myid
        printf '%s\n' "dataDir=$PWD" clientPort=2181 tickTime=1000 initLimit=5 syncLimit=2 \
          preAllocSize=64 admin.enableServer=false >zoo.cfg
        for n in 1 2 3; do echo "server.$n=n$n:2888:3888"; done >>zoo.cfg
    run:
      - sh
      - -c
      - cd "$MUSTER_STATE" && exec java
        org.apache.zookeeper.server.quorum.QuorumPeerMain ./zoo.cfg
    env: {CLASSPATH: '/usr/share/java/slf4j-simple.jar:/usr/share/java/zookeeper.jar'}
    ready: {output: 'Peer state changed: \w+ - broadcast'}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
disk: {model: durable}
