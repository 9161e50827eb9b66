# A server keeps its acknowledged ids through a pause and a power failure, unless it has SYNC=no.
seeds: 1
duration: 8s
cluster:
  process: command
  groups:
    app: {ready: {port: 8000}}
    client: {idle: true, after: [app]}
prepare: true
workload:
  model: exactly-once
  write: {url: 'http://app:8000/$ID'}
  read: {url: 'http://app:8000/'}
  clients: [client]
  overlap: true
timeline:
  - {when: prepare.done, pause: app, for: 1s}
  - {when: prepare.done, then: 2s, crash: app, for: 100ms}
