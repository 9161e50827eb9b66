version: 2
seeds: 1
duration: 15s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, poller.pl], events: {polled: polled}}
  groups:
    api: {run: [perl, api.pl], ready: {output: ready}}
expect:
  - {event: polled, of: n1, after: 12s, at_least: 1}
