version: 2
seeds: 1
duration: 15s
cluster:
  process: command
  groups:
    db: {run: [perl, circuit_breaker.pl, db], ready: {output: ready}}
    gateway: {run: [perl, circuit_breaker.pl], ready: {output: ready}, after: [db]}
    users: {idle: true}
workload:
  write: exec perl circuit_breaker.pl write $ID
  read: exec perl circuit_breaker.pl read
  clients: [users]
  timeout: 3s
