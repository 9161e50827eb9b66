# A server that `muster new` knows: see "Your own server" in `muster docs muster-new`.
title: PostgreSQL
group: postgres
port: 5432
program: postgres
path: [$PATH, '/usr/lib/postgresql/[1-9][0-9]/bin']
install: the Debian package postgresql
schemes: [postgres, postgresql]
variables: {DATABASE_URL: 'postgresql://postgres@${host}:${port}/postgres'}
socket: {output: .s.PGSQL.5432, variable: PGHOST}
user: {default: postgres, follows: ['user|']}
database: {default: postgres, follows: ['|database|', 'Mdatabase "']}
note: It starts without tables
procfile:
  programs: [postgres]
  settings: [fsync, synchronous-commit, full-page-writes, wal-sync-method, wal-writer-delay]
  short: {-p: port=, -D: data-directory=, -F: fsync=off, -c: ''}
  variables: {PGPORT: port, PGDATA: data-directory}
  config: {config-file: '', data-directory: /postgresql.conf}
keys: |
  env: {PGDATA: $(MUSTER_STATE)/data, TZ: UTC}
  setup:
    - sh
    - -ec
    - |
      ${bin}initdb -U ${user} -A trust -E UTF8 --no-locale --no-sync
      echo 'host all all all trust' >$PGDATA/pg_hba.conf
      [ ${database} = postgres ] || echo 'create database "${database}"' |
        ${bin}postgres --single -F postgres
      # From version 14 on, a restart need not sync each file.
      sed -i -E 's/^#(recovery_init_sync_method).*/\1 = syncfs/' $PGDATA/postgresql.conf
  # A power failure can leave an empty lock file, which would prevent a start.
  run: [sh, -c, 'rm -f $PGDATA/postmaster.pid; exec ${bin}postgres -h "*" -k ""
        --shared_buffers=16MB --dynamic_shared_memory_type=mmap --max_files_per_process=64
        -p ${port}${options}']
  stop_signal: SIGINT
  ready: {output: ready to accept connections}
