version: 2
duration: 30s
cluster:
  process: command
  nodes: [tests]
  config:
    run: [python3, own-fault.py]
    test: true
    events: {wants_crash: FAULT crash$, wants_restart: FAULT restart$}
  groups:
    server:
      run: [python3, -m, http.server]
      ready: {port: 8000}
timeline:
  - {whenever: wants_crash, crash: server}
  - {whenever: wants_restart, restart: server}
