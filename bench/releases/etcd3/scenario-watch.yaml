version: 2
include: sole-etcd.inc.yaml
duration: 25s
cluster:
  process: command
  nodes: 2
  config:
    run: [node, watcher.js, "http://etcd:2379"]
    events: {watching: ^watching, saw: '^version (\d+) follows (\d+)'}
  script: |
    always("watch_is_complete", function(e)
      if e.event ~= "saw" then return end
      return e[1] == e[2] + 1, e.member .. " saw version " .. e[1] .. " after " .. e[2]
    end)
always: [watch_is_complete]
fuzz: {from: 1s}  # scenario.yaml also interrupts the first start of etcd
