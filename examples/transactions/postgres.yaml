# SERIALIZABLE is serializable, except up to PostgreSQL 12.3 (Debian: postgresql python3-psycopg2).
version: 2
include: ../servers/postgres.inc.yaml
duration: 6s
cluster:
  nodes: [client]
  config:
    run: [/usr/bin/python3, psycopg_client.py]
    ready: {output: client ready}
    env:  # with the default deadlock_timeout of 1 s, far fewer transactions commit
      PGOPTIONS: -c default_transaction_isolation=serializable -c deadlock_timeout=10ms
                 -c idle_in_transaction_session_timeout=5s
workload: {model: transactions, isolation: serializable, clients: client, concurrency: 8,
           every: 1ms..20ms}
recovery: true  # the final reads may outlast `duration`
