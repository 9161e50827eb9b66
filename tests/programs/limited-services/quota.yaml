version: 2
duration: 10s
cluster:
  process: command
  groups:
    app: {run: [./app, quota], ready: {port: 8000}}
    tests: {idle: true}
workload:
  write: exec ./app ask app add $ID
  read: exec ./app ask app list
  clients: [tests]
  timeout: 3s
