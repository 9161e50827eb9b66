# Every write gets a higher revision than the one before.
version: 2
duration: 30s
cluster:
  process: command
  nodes: [client]
  config:
    run: [python3, compacting_writer.py]
    events: {wrote: 'wrote revision (\d+)'}
  groups:
    etcd:
      run:
        - etcd
        - --data-dir=$(MUSTER_STATE)/data
        - --listen-client-urls=http://0.0.0.0:2379
        - --advertise-client-urls=http://etcd:2379
        - --experimental-compaction-batch-limit=10  # so that a small store needs several batches
      ready: {output: ready to serve client requests}
  script: |
    local last = 0
    always("revisions_rise", function(e)
      if e.event ~= "wrote" then return end
      local before = last
      last = e[1]
      return last > before, "revision " .. last .. " follows " .. before
    end)
always: [revisions_rise]
