title: MariaDB
group: mysql
port: 3306
program: mariadbd
install: the Debian package mariadb-server
schemes: [mysql, mysql2, mariadb]
variables: {MYSQL_URL: 'mysql://root@${host}:${port}/${database}'}
socket: {output: server through socket}
database: {default: test, follows: ["Unknown database '"]}
note: It starts without tables
procfile:
  programs: [mysqld, mariadbd]
  settings: [innodb-flush-log-at-trx-commit, innodb-flush-log-at-timeout, innodb-flush-method,
             innodb-doublewrite, skip-innodb-doublewrite, debug-no-sync, default-storage-engine]
  short: {-P: port=}
  variables: {MYSQL_TCP_PORT: port}
  config: {defaults-file: '', defaults-extra-file: ''}
keys: |
  files:
    /etc/server.cnf:
      text: |
        [mysqld]
        datadir = $(MUSTER_STATE)
        socket = /tmp/mysql.sock
        skip-grant-tables
        innodb-log-file-size = 8M
        innodb-buffer-pool-size = 16M
  setup: [sh, -c, 'echo "create database if not exists \`${database}\`;" |
          ${bin}mariadbd --defaults-file=/etc/server.cnf --bootstrap']
  run: [sh, -c, 'exec ${bin}mariadbd --defaults-file=/etc/server.cnf --port=${port}${options}']
  ready: {output: ready for connections}
