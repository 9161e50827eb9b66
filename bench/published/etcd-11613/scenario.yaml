# A lease that is gone never comes back.
version: 2
duration: 30s
cluster:
  process: command
  nodes: [client]
  config:
    run: [python3, lease_rotator.py]
    events: {listed: '^(leases:.*)'}
  groups:
    etcd:
      run:
        - sh
        - -c
        - >-
          ls $MUSTER_STATE/data/member/snap;
          exec etcd --data-dir $MUSTER_STATE/data
          --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
      ready: {output: ready to serve client requests}
  script: |
    local round, seen = 0, {}
    always("leases_stay_revoked", function(e)
      if e.event ~= "listed" then return end
      round = round + 1
      for id in e[1]:gmatch("%d+") do
        if seen[id] and seen[id] < round - 1 then return "lease " .. id .. " is back" end
        seen[id] = round
      end
      return true
    end)
always: [leases_stay_revoked]
