like: mariadb
title: MySQL
program: mysqld
install: the conda-forge package mysql-server
note: It starts without tables. Any user logs in without a password, and 'placeholder' with that one
keys: |
  files:
    /etc/server.cnf:
      text: |
        [mysqld]
        datadir = $(MUSTER_STATE)/data
        socket = /tmp/mysql.sock
        loose-mysqlx = off
        innodb-redo-log-capacity = 8M
        innodb-buffer-pool-size = 16M
    /etc/init.sql:
      text: |
        create database if not exists `${database}`;
        create user '', root, placeholder identified by 'placeholder';
        grant all on *.* to '', root, placeholder;
  setup: [sh, -c, '${bin}mysqld --defaults-file=/etc/server.cnf --initialize-insecure
          --init-file=/etc/init.sql']
  # A power failure can leave an empty lock file, which would prevent a start.
  run: [sh, -c, 'rm -f /tmp/mysql.sock.lock; exec ${bin}mysqld --defaults-file=/etc/server.cnf
        --port=${port}${options}']
  ready: {output: ready for connections}
