# The most voters with the longest names, which differ only at the end, fill every key and record.
version: 2
name: longest-names
description: node names of 63 bytes work in elections, handovers, ledgers and work items
duration: 40s
seeds: 1..2
cluster:
  process: muster
  nodes:
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------01
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------02
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------03
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------04
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------05
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------06
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------07
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------08
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------09
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------10
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------11
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------12
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------13
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------14
    - ip-10-0-12-34.eu-west-1.compute.internal---------------------15
  voters: 15
  config: {cluster: a-name-of-the-greatest-length-1, lease_ttl: 3s, heartbeat_every: 1s, vote_ttl: 4s,
           work_items: 8, work_timeout: 1s}
targets:
  things: {runs: default, takes: 200ms}
timeline:
  - {at: 8s, trigger: safe_mode, on: leader}
  - {at: 10s, work: {id: a, action: cache_purge}, on: all}
  - {at: 14s, switchover: ip-10-0-12-34.eu-west-1.compute.internal---------------------15}
  - {at: 17990ms, work: {id: b, action: cache_purge}, on: all}
  - {at: 18s, crash: leader}
eventually: [leader_returns, work_ends]
