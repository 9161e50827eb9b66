# The program must be on the PATH: see README.md.
version: 2
seeds: 1
duration: 10s
parameters: {bug: none}
cluster:
  process: command
  groups:
    seats: {run: [bookings, seats], ready: {port: 9000}, env: &env {BUG: '${bug}'}}
    ledger: {run: [bookings, ledger], ready: {port: 9000}, env: *env}
    gateway: {run: [bookings, gateway], ready: {port: 8000}, env: *env, after: [seats, ledger]}
    client: {idle: true, after: [gateway]}
prepare: true
workload:
  write: {method: POST, url: 'http://gateway:8000/bookings/$ID'}
  read: {url: 'http://gateway:8000/bookings'}
  clients: [client]
finally:
  - {on: client, run: [curl, -sS, --fail-with-body, 'http://gateway:8000/audit'], within: 1m}
fuzz: {nodes: [seats, ledger, gateway]}
