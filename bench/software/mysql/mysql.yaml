# Install: micromamba create -p ENV -c conda-forge mysql-server mysql-client; put ENV/bin on PATH
# Needs: mysqld mysql ibd2sdi
version: 2
seeds: 1
duration: 30s
cluster:
  process: command
  nodes: [client]
  config:
    run: [sh, -c, 'while sleep 2; do mysql --no-defaults -h db -u app --connect-timeout=1 -Ne "insert into d.t values (); select \"rows\", count(*) from d.t"; done']
    events: {inserted: '^rows'}
  groups:
    db:
      setup: [mysqld, --initialize-insecure]
      run: [mysqld, --init-file=/etc/mysql/init.sql]
      files:
        /etc/mysql/init.sql: init.sql
        /etc/mysql/my.cnf: {text: "[mysqld]\ndatadir = /data\ninnodb-redo-log-capacity = 8M\n"}
      ready: {port: 3306}
timeline:
  - {at: 15s, crash: db, for: 2s}
  - {at: 24s, partition: [[client], [db]], for: 3s}
expect: [{event: inserted, at_least: 3}]
