version: 2
description: The policy with simulated databases. databases.lua has their data, clients and rules.
duration: 3m
cluster:
  config: {include: failover-settings.yaml}
  script: require 'databases'
targets:
  fencing: {runs: fence, takes: 2s, sets: {numbers: {writable: 0, streaming: 0, paused: 0}}}
  promotion: {runs: promote, takes: 2s, sets: {numbers: {writable: 1, paused: 0}}}
  replication:
    runs: follow
    takes: 2s
    harms: subject  # its server is down while its data is replaced
    sets: {numbers: {writable: 0, streaming: UNKNOWN}}  # that depends on another machine
health:
  n1: [{at: 0s, numbers: {writable: 1, position: 500, commits: 1}}]
  n2: [{at: 0s, numbers: {writable: 0, position: 400, commits: 1}}]
  n3: [{at: 0s, numbers: {writable: 0, position: 500, commits: 1}}]
