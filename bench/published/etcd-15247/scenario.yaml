# A lease lasts as long as its last acknowledged renewal promises.
version: 2
include: ../../../examples/servers/etcd.inc.yaml
duration: 30s
cluster:
  nodes: [client]
  config:
    run: [python3, holder.py]
    events: {lease: '^lease (\w+) by (\w+)'}
  groups:
    etcd:
      leads: {output: 'became leader at term (\d+)', term: 1, until: became follower}
  script: |
    always("lease_lasts", function(e)
      if e.event == "lease" then return e[1] ~= "revoked", "a renewed lease is gone, says " .. e[2] end
    end)
always: [lease_lasts]
