# On a durable server, every job that BullMQ accepted completes, and only once, although it may be
# processed more often. The parent of a flow sees the results of all its children.
duration: 90s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: [worker1, worker2]
  config:
    time: virtual
    run: [node, flows.js, work]
    acts: {output: '^completed (\S+)'}
    events: {parent_ran: '^parent (\S+) has (\d+) results'}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  groups:
    redis:
      env: {APPENDONLY: "yes"}
      run:
        - sh
        - -c
        - exec redis-server --dir "$MUSTER_STATE" --protected-mode no --save '' --hz 1
          --appendonly "$APPENDONLY" --appendfsync always
      ready: {output: Ready to accept connections}
      root: shared
      port: auto
      slow_stop: fail
    producer:
      after: [redis]
      run: [node, flows.js, produce]
      events: {unfinished: '^(\d+) unfinished(.*)'}
      root: shared
      port: auto
      slow_stop: fail
  script: |
    always("children_first", function(e)
      if e.event == "parent_ran" then return e[2] == 2, e[1] .. " ran before its children" end
    end)
    local count, jobs = nil, " unknown"
    eventually("jobs_complete", function(e)
      if e.event == "unfinished" then count, jobs = e[1], e[2] end
      if e.event == "end" then return count == 0, "unfinished:" .. (jobs or "") end
    end)
disk: {model: durable}
always: [no_job_twice]
fuzz: {nodes: [worker1, worker2, redis], until: 25s}
