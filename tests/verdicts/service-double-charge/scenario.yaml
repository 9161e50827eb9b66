version: 2
seeds: 1
duration: 15s
cluster:
  process: command
  nodes: [tests]
  config: {run: [python3, -S, payment_checks.py], ready: {exits: true}}
  groups:
    payments: {run: [perl, payments.pl], ready: {output: ready}}
