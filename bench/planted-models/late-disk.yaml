# The node uses its disk only after a pause, and does not expect a write to fail.
version: 2
duration: 10s
cluster:
  process: lua
  nodes: 1
  script: |
    always("survives", function(e) return e.event ~= "broken", "a write failed" end)
    local broken = event "broken"
    repeat
      local start = now()
      sleep(100)
    until now() > start + 200
    while sleep(500) do
      if not disk.write("x") then broken() end
    end
