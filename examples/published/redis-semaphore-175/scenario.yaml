# A holder must stop within a few refreshes after another node has had its mutex.
version: 2
duration: 60s
cluster:
  process: command
  nodes: 2
  config:
    run: [node, mutex_worker.js]
    restart_after: 1s
    events: {trying: '^trying', holding: '^holding', wrote: '^wrote'}
  script: |
    local tried, since, late, newest = {}, {}, {}, 0
    always("holder_is_told", function(e)
      local node = e.member
      if e.event == "trying" then tried[node] = e.at end
      if e.event == "holding" then
        since[node], late[node], newest = e.at, 0, math.max(newest, tried[node])
      end
      if e.event ~= "wrote" then return end
      if newest > since[node] then late[node] = late[node] + 1 end
      return late[node] < 5, node .. " keeps writing although another node has had the mutex"
    end)
always: [holder_is_told]
allow: [{reason: uncaught_error}]  # by design, a worker that loses the mutex or Redis throws
