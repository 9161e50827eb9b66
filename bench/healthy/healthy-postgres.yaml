# PostgreSQL under the default faults. Every transaction keeps the sum at 0.
# Without `timeout`, psql hangs when the server loses power and returns at another address.
version: 2
include: ../../examples/servers/postgres.inc.yaml
duration: 15s
cluster:
  nodes: [client]
  config:
    run:
      - sh
      - -c
      - |
        while sleep 3; do
          timeout 10 psql -X \
            -c 'create table if not exists t (v int); insert into t values (1), (-1)'
        done
finally:
  - run: [sh, -c, 'test "$(psql -XAtc "select sum(v) from t")" = 0']
    within: 3m
