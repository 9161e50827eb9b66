# A writer is alone. Faults are short, as in scenario.yaml.
version: 2
duration: 20s
cluster:
  process: command
  nodes: 3
  config:
    run: [python3, readers.py]
    mounts: {/shared: {volume: locks}}
    events: {entered: '^entered (\w+)', leaving: ^leaving}
  script: |
    local modes, last = {}, 0
    always("writer_is_alone", function(e)
      if e.event == "leaving" or e.event == "crash" then modes[e.member] = nil end
      if e.event ~= "entered" then return end
      for other, mode in pairs(modes) do
        if mode == "write" or e[1] == "write" then return e.member .. " overlaps " .. other end
      end
      modes[e.member] = e[1]
      return true
    end)
    eventually("lock_is_taken_again", function(e)
      if e.event == "entered" then last = e.at end
      if e.event == "end" then return e.at - last < 3000, "nobody gets the lock" end
    end)
fuzz:
  often: [crash, pause, slow, stall, clock_wall]
  without: [others]
  length: 1ms..700ms
  count: 1..4
  until: 9s
