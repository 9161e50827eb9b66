version: 2
seeds: 1
duration: 8s
cluster:
  process: command
  groups:
    backend: {run: [perl, gateway.pl, backend], ready: {output: ready}}
    gateway: {run: [perl, gateway.pl], after: [backend]}
finally:
  - {on: gateway, run: [sh, -c, '[ ! -e $MUSTER_STATE/closed ] || ! echo it has given up']}
