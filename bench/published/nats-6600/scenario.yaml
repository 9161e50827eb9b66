# A stream never uses a sequence number twice.
version: 2
duration: 30s
cluster:
  process: command
  nodes: [client]
  config:
    run: [node, work_queue.js]
    restart_after: 1s
    events: {published: 'published (\d+)'}
  groups:
    nats:
      run: [sh, -c, 'echo blocks: `find $MUSTER_STATE -name "*.blk" | wc -l`; exec nats-server -c /etc/nats.conf']
      files:
        /etc/nats.conf:
          text: 'jetstream {store_dir: "$(MUSTER_STATE)", sync_interval: always}'
      ready: {output: Server is ready}
      events: {booted: 'blocks: (\d+)'}
  script: |
    local last, note = 0, ""
    always("sequences_rise", function(e)
      if e.event == "booted" and e[1] == 0 then note = ", after a start without a block file" end
      if e.event ~= "published" then return end
      if e[1] <= last then return "sequence " .. e[1] .. " follows " .. last .. note end
      last, note = e[1], ""
      return true
    end)
always: [sequences_rise]
