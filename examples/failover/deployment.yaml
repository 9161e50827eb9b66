version: 2
description: Three machines, each with PostgreSQL and failoverd as they are deployed.
duration: 80s
cluster:
  process: command
  groups:
    db:
      nodes: [n1, n2, n3]
      setup: [sh, postgres.sh, init, n1]
      run: [sh, postgres.sh, run]
      env: {NODE: $(MUSTER_MACHINE), PGPASSWORD: postgres}
      ready: {output: ready to accept}
      restart_after: 1s
      stop_signal: SIGINT
    daemon:
      machine: db
      run: [./failoverd]
      daemon: {include: failoverd.yaml}
      env: {NODE: $(MUSTER_MACHINE), PGPASSWORD: postgres}
    client:
      idle: true
      env:
        PGHOST: n1,n2,n3
        PGTARGETSESSIONATTRS: read-write
        PGCONNECT_TIMEOUT: 2
        PGUSER: postgres
        PGPASSWORD: postgres
        PG: /usr/lib/postgresql  # Debian's psql on the PATH is a slow wrapper
        PATH: $(PG)/18/bin:$(PG)/17/bin:$(PG)/16/bin:$(PG)/15/bin:$(PG)/14/bin:$(PATH)
workload:
  clients: [client]
  write: psql -Xc "CREATE TABLE IF NOT EXISTS items (id text); INSERT INTO items VALUES ('$ID')"
  read: psql -XAtc "TABLE items"
  from: 10s
  every: 2s..4s
  timeout: 6s
tolerates: {db: 1, daemon: 1}
fuzz: {nodes: [db, daemon], from: 20s, until: 70s}
