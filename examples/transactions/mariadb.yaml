# REPEATABLE READ loses updates, unless SNAPSHOT is 1 (Debian: mariadb-server python3-pymysql).
version: 2
parameters: {SNAPSHOT: 0, BINLOG: log-bin}
duration: 6s
cluster:
  process: command
  nodes: [client]
  config:
    run: [/usr/bin/python3, pymysql_client.py, db]
    ready: {output: client ready}
  groups:
    db:
      setup: [sh, -c, 'mkdir -p /data/test && /usr/sbin/mariadbd --no-defaults --datadir=/data
              --bootstrap --innodb-log-file-size=4M']
      run: [/usr/sbin/mariadbd, --no-defaults, --datadir=/data, --socket=/tmp/db,
            --skip-grant-tables, --skip-name-resolve, --innodb-log-file-size=4M,
            --innodb-buffer-pool-size=16M, --innodb-stats-persistent=0,
            '--innodb-snapshot-isolation=${SNAPSHOT}', '--${BINLOG}', --sync-binlog=1]
      ready: {output: ready for connections}
workload: {model: transactions, isolation: snapshot, clients: client, concurrency: 8,
           every: 1ms..50ms}
