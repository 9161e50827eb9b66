# Three hosts share a directory. One holds the lock at a time, and it is still in use at the end.
duration: 20s
cluster:
  process: command
  nodes: 3
  config:
    mounts: {/shared: {volume: locks}}
    leads: {output: ^entered, until: ^leaving}
  script: |
    local last = 0
    eventually("lock_is_taken_again", function(e)
      if e.event == "leader_elected" then last = e.at end
      if e.event == "end" then return e.at - last < 3000, "nobody gets the lock" end
    end)
fuzz: {until: 9s}
