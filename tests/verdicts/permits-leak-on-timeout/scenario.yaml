version: 2
seeds: 1
duration: 15s
recovery: true
cluster:
  process: command
  groups:
    scanner: {run: [perl, scanning_broker.pl, scanner], ready: {output: ready}}
    broker: {run: [perl, scanning_broker.pl], ready: {output: ready}, after: [scanner]}
    client: {run: [perl, scanning_broker.pl, client], after: [broker]}
workload: {model: queue, clients: [client], every: 100ms..300ms, timeout: 3s}
