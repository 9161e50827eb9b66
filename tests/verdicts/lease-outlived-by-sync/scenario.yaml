version: 2
seeds: 1
duration: 30s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, holder.pl], events: {used: 'lease of age (-?\d+)'}}
  script: |
    always("lease_is_valid", function(e)
      if e.event == "used" then return e[1] <= 9, "the lease has expired" end
    end)
always: [lease_is_valid]
