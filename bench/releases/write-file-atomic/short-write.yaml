# Found by muster fuzz: service_runs
# n1 exited with status 1 by itself; its last error: SyntaxError: Unterminated string in JSON at position 4096
version: 2
name: scenario-errors-1
include: scenario-errors.yaml
seeds: 1
timeline:
  - {at: 2s, for: 3s, disk: full, on: n1}
expect_failure: service_runs
