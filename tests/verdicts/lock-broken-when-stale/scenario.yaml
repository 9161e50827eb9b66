version: 2
seeds: 1
duration: 20s
cluster:
  process: command
  nodes: 2
  config:
    run: [perl, leader.pl]
    mounts: {/shared: {volume: shared, shared: true}}
    leads: {output: leading}
always: [one_leader]
