-- SPDX-License-Identifier: Apache-2.0
-- A quorum register (Attiya, Bar-Noy and Dolev). Nodes s1 to s3 store it; the others are clients.
-- A value has the version (time, id), where id is that of the operation which wrote it.
local servers = {"s1", "s2", "s3"}

local function newer(a, b)
  return a.time > b.time or a.time == b.time and a.id > b.id
end

local stored = {time = 0, id = 0}
while me:sub(1, 1) == "s" do
  local request, from = receive()
  if request.entry and newer(request.entry, stored) then stored = request.entry end
  send(from, {type = "reply", round = request.round, entry = stored})
end

-- Returns the newest entry of a majority, or nil after a timeout.
local function ask(type, op, entry)
  local round, heard, count, newest = type .. op.id, {}, 0, nil
  for _, server in ipairs(servers) do send(server, {type = type, round = round, entry = entry}) end
  while count <= #servers / 2 do
    local reply, from = receive(200)
    if not reply then return nil end
    if reply.round == round and not heard[from] then
      heard[from], count = true, count + 1
      if not newest or newer(reply.entry, newest) then newest = reply.entry end
    end
  end
  return newest
end

while true do
  local op = workload.next()
  local entry = ask("query", op)
  if entry and op.f == "write" then entry = {time = entry.time + 1, id = op.id, value = op.value} end
  if not entry then
    workload.fail(op, "no quorum")
  elseif op.f == "read" and not config.write_back or ask("store", op, entry) then
    workload.ok(op, entry.value)
  else
    workload.info(op, "no quorum") -- a minority may have stored it
  end
end
