# Three MariaDB servers with Galera, and a client for each (Debian: mariadb-server python3-pymysql).
# With SYNC_WAIT 0, Galera's default, a read can miss a commit on another server.
# With 1, a transaction that starts with a write still can; 7 makes all statements wait.
# With FLUSH 0, commits are lost when all servers crash.
version: 2
parameters: {SYNC_WAIT: 0, FLUSH: 1}
duration: 30s
cluster:
  process: command
  groups:
    db:
      nodes: 3
      setup: [mkdir, -p, /var/lib/galera/mysql, /var/lib/galera/test]
      run: [sh, galera.sh]
      restart_after: 2s
      ready: {output: ready for connections}
      files:
        /etc/mysql/mariadb.conf.d/99-cluster.cnf:
          text: |
            [mariadbd]
            datadir = /var/lib/galera
            bind-address = 0.0.0.0
            skip-grant-tables
            skip-name-resolve
            innodb-log-file-size = 4M
            innodb-buffer-pool-size = 16M
            innodb-stats-persistent = 0
            innodb-snapshot-isolation = 1
            innodb-flush-log-at-trx-commit = ${FLUSH}
            binlog-format = row
            wsrep-on = ON
            wsrep-sync-wait = ${SYNC_WAIT}
            wsrep-provider = /usr/lib/galera/libgalera_smm.so
            wsrep-provider-options = gcache.size=8M
            wsrep-cluster-address = gcomm://$(MUSTER_PEERS:%)
            wsrep-node-address = $(MUSTER_ADDRESS)
    client:
      nodes: 3
      after: [db]
      run: [/usr/bin/python3, pymysql_client.py, db$(MUSTER_INDEX)]
      ready: {output: client ready}
workload: {model: transactions, isolation: strict-snapshot, clients: client, concurrency: 2,
           from: 8s, until: 13s}
fuzz: {from: 9s, until: 13s, nodes: [db1, db2, db3]}
recovery: false  # it can need an operator: see galera-needs-bootstrap.yaml
