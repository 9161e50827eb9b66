# All members give a write the same revision.
version: 2
include: ../../../examples/servers/etcd.inc.yaml
duration: 20s
cluster:
  nodes: [writer]
  config:
    run: [python3, defragmenting_writer.py]
    events: {seen: '^(\w+) has (\S+) at revision (\d+)$'}
  script: |
    local revisions = {}
    always("revisions_agree", function(e)
      if e.event ~= "seen" then return end
      local first = revisions[e[2]] or e[3]
      revisions[e[2]] = first
      return e[3] == first, ("%s has the write of revision %d at %d"):format(e[1], first, e[3])
    end)
always: [revisions_agree]
