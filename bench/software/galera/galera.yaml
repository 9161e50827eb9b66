# Install: apt install mariadb-server galera-4 rsync
# Needs: mariadbd rsync /usr/lib/galera/libgalera_smm.so
version: 2
seeds: 1
duration: 60s
cluster:
  process: command
  nodes: [client]
  config:
    run: [sh, -c, 'while sleep 2; do mariadb -h db1 --connect-timeout=2 -Ne "create database if not exists d; create table if not exists d.t (i serial); insert into d.t values (); show status like \"wsrep_cluster_size\""; done']
    events: {full: 'wsrep_cluster_size\s3'}
  groups:
    db:
      nodes: 3
      setup: [mariadb-install-db, --skip-test-db]
      run: [mariadbd]
      env: {JOIN: {db1: '', default: '$(MUSTER_PEERS:%)'}}
      files: {/etc/mysql/mariadb.conf.d/99-cluster.cnf: cluster.cnf}
      ready: {output: 'ready for connections'}
timeline:
  - {at: 30s, crash: db2, for: 8s}
  - {at: 48s, partition: [[db3], [db1, db2]], for: 3s}
expect: [{by: 30s, event: full, at_least: 1}, {after: 40s, by: 60s, event: full, at_least: 1}]
