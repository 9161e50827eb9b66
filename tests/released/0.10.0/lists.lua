local lists, busy = {}, false
local function serve()
  while true do
    local op = workload.next()
    while config.locks and busy do sleep(1) end
    busy = true
    for _, step in ipairs(op.value) do
      local list = lists[step[2]] or {}
      if step[1] == "r" then step[3] = {unpack(list)} else list[#list + 1] = step[3] end
      lists[step[2]] = list
      sleep(5)
    end
    busy = false
    workload.ok(op, op.value)
  end
end
for _ = 1, 3 do task(serve) end
