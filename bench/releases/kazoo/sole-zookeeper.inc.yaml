cluster:
  groups:
    zookeeper:
      run: [java, -XX:TieredStopAtLevel=1, -XX:-UsePerfData, -Dzookeeper.admin.enableServer=false,
            -Dzookeeper.jmx.log4j.disable=true, -Dzookeeper.preAllocSize=64,
            org.apache.zookeeper.server.ZooKeeperServerMain, 2181, $(MUSTER_STATE), 500]
      env: {CLASSPATH: /usr/share/java/zookeeper.jar}
      ready: {port: 2181}
fuzz: {until: 20s}
