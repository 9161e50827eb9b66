# Three pauses must each hit a window of 2 ms, which opens only after the one before was hit.
version: 2
duration: 10s
cluster:
  process: lua
  nodes: 1
  script: |
    local stages = {event "first", event "second", event "third"}
    always("survives", function(e) return e.event ~= "broken", "all three were late" end)
    local broken = event "broken"
    local function is_late(ms)
      local start = now()
      sleep(ms)
      return now() > start + ms + 10
    end
    for _, enter in ipairs(stages) do
      for _ = 1, 20 do
        if is_late(30) then sleep(1e6) end  -- a pause anywhere else spoils the run
      end
      enter()
      if not is_late(2) then sleep(1e6) end
    end
    broken()
    sleep(1e6)
fuzz: {often: [pause, crash], without: [others], length: 20ms..100ms}
