# Found by muster fuzz: service_runs
# zookeeper exited with status 1 by itself; its last line: SLF4J: See http://www.slf4j.org/codes.html#StaticLoggerBinder for further details.
version: 2
name: scenario-7
include: system.inc.yaml
timeline:
  - {at: 3s, for: 100ms, crash: zookeeper}
expect_failure: service_runs
