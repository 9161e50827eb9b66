version: 2
duration: 10s
cluster:
  process: command
  nodes: [worker]
  config:
    run: [sh, s3-claim.sh]
    test: true
    events: {claiming: ^claiming, done: ^job . done}
  groups:
    s3:
      run: [minio, server, /data]
      env: {MINIO_UPDATE: 'off', MINIO_BROWSER: 'off', MINIO_CI_CD: '1'}
      ready: {port: 9000}
timeline:
  - {when: claiming, nth: 2, answer: s3, error: 504, for: 500ms}
expect:
  - {event: done, count: 3}
