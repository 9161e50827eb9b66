version: 2
duration: 24s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: [reader, writer1, writer2]
  config:
    time: virtual
    run: [python3, kazoo_lock.py]
    restart_after: 1s
    events: {locked: ^locked}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  groups:
    zookeeper:
      run:
        - sh
        - -c
        - exec java -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dzookeeper.admin.enableServer=false
          -Dzookeeper.jmx.log4j.disable=true -Dzookeeper.preAllocSize=64
          org.apache.zookeeper.server.ZooKeeperServerMain 2181 "$MUSTER_STATE" 500
      env: {CLASSPATH: /usr/share/java/zookeeper.jar}
      ready: {port: 2181}
      root: shared
      port: auto
      slow_stop: fail
  script: |
    local last = 0
    eventually("no_deadlock", function(e)
      if e.event == "locked" then last = e.at end
      return e.event == "end" and e.at - last < 4000, "nobody got the lock in the last 4 s"
    end)
disk: {model: durable}
allow: [{reason: uncaught_error}]  # by design, any error ends the program
