# Found by muster fuzz: service_runs
# n1 exited with status 1 by itself; its last error: [Error: IO Error: The file "/muster/state/items.db" exists, but it is not a valid DuckDB database file!]
version: 2
name: scenario-1
include: scenario.yaml
seeds: 1
timeline:
  - {when: file.created, path: items.db, crash: n1, disk: torn, keeps: metadata, for: 100ms}
expect_failure: service_runs
