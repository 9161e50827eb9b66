version: 2
duration: 5s
cluster:
  process: command
  groups:
    web:
      run: [python3, -m, http.server, --bind, 127.0.0.1, 8000]
      ready: {port: 8000}
finally:
  - {on: web, run: [curl, -fsS, "web:8000"]}
