-- SPDX-License-Identifier: Apache-2.0
-- Uses each simulated resource five times a second, and prints the results.
local tick = event "tick"
always("fine", function() return true end)
task(function() while true do print(receive()) end end)
task(function() while sleep(300) do print(act("safe_mode", me == "n1" and 2 or 1)) end end)
leading(me == "n1")
repeat
  tick()
  print(now(), wall(), config.x, redis("INCR", "k"), redis("TIME"), disk.read())
  send(me == "n1" and "n2" or "n1", "a")
  send(me == "n1" and "n2" or "n1", "b")
  print(disk.write("synced " .. now()), disk.sync(), disk.write("unsynced " .. now()))
until not sleep(200)
