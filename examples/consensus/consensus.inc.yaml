# The workload and checks for a consensus library. Include this file, and set cluster.config.run to
# a node that follows the contract in muster's docs/reference/consensus.md.
parameters:
  nodes: 3
  membership: true  # false: no `add` and `remove`
  transfer: true    # false: no `transfer`
  known_breaks: none  # rules of Raft whose violation does not end a run
  request: nil  # a Lua expression of `id`; if it gives a request, that replaces the random one
duration: 12s
cluster:
  process: command
  nodes: ${nodes}
  config:
    ready: {output: ^ready$}
    leads: {output: '^leader (\d+)$', term: 1, until: ^follower$}
    events:
      applied: '^applied (\d+) (\d+)$'
      snapshot: '^snapshot (\d+)$'
      restored: '^restored (\d+)$'
      voters: '^voters (.*)$'
  script: |
    -- The modules are in ../consensus/raft/ (a path that `muster new` follows).
    require "raft.properties" [[${known_breaks}]]

    -- A property that begins by comparing `e.event` is not even called for other events.
    -- Each has its own copy of these variables.
    local values, positions = {}, {}  -- the write at each position of the log, and the reverse
    local counts = {}                 -- by node: the writes in its state machine

    local function has_count(e) return e.event == "applied" or e.event == "restored" end

    -- The request to which this event is an `ok`, or an empty table. Call it for `op_invoke`, too.
    local requests, none = {}, {}
    local function completed(e)
      if e.event == "op_invoke" then requests[e.client] = e.data end
      return e.event == "op_ok" and cjson.decode(requests[e.client]) or none
    end

    local acknowledged = 0
    always("writes_durable", function(e)
      if e.event ~= "op_invoke" and e.event ~= "op_ok" and e.event ~= "applied" then return end
      local op = completed(e)
      if op.f == "write" then
        local position = positions[op.value]
        acknowledged = math.max(acknowledged, position or 0)
        return position ~= nil, e.member .. " acknowledged a write that no node has `applied`"
      elseif e.event == "applied" and not positions[e[2]] then
        positions[e[2]] = e[1]
        return e[1] > acknowledged, ("%s lost acknowledged writes: it applied a new one at " ..
          "position %d of %d"):format(e.member, e[1], acknowledged)
      end
    end)

    always("replicas_agree", function(e)
      if e.event ~= "applied" then return end
      local position, value = e[1], e[2]
      values[position], positions[value] = values[position] or value, positions[value] or position
      if positions[value] ~= position then
        return ("%s applied write %d at position %d, but it was first applied at %d")
          :format(e.member, value, position, positions[value])
      end
      return values[position] == value, ("%s applied write %d at position %d, in place of %d")
        :format(e.member, value, position, values[position])
    end)

    local failed = {}
    always("failed_writes_vanish", function(e)
      if e.event ~= "op_invoke" and e.event ~= "op_fail" and e.event ~= "applied" then return end
      local op = e.event == "op_fail" and cjson.decode(requests[e.client]) or none
      if e.event == "op_invoke" then requests[e.client] = e.data end
      if op.f == "write" then failed[op.value] = e.member end
      if e.event == "applied" then positions[e[2]] = e[1] end
      local value = op.f == "write" and op.value or e.event == "applied" and e[2]
      if not value then return end
      return not (failed[value] and positions[value]) or
        ("%s answered `fail` to write %d, which is applied"):format(failed[value], value)
    end)

    -- A count may fall, because a node can rejoin with an empty state. After a restart, a
    -- state machine on disk continues from its own count.
    local highest = 0
    always("no_skipped_writes", function(e)
      if e.event ~= "restart" and e.event ~= "applied" and e.event ~= "restored" then return end
      if e.event == "restart" then counts[e.member] = math.huge end
      if not has_count(e) then return end
      local before = counts[e.member] or 0
      counts[e.member] = e[1]
      if e.event == "restored" then
        return e[1] <= highest, ("%s restored %d writes, but only %d were ever applied")
          :format(e.member, e[1], highest)
      end
      highest = math.max(highest, e[1])
      return e[1] <= before + 1 or ("%s applied position %d right after %d"):format(e.member, e[1], before)
    end)

    local views = {}  -- by node: the voters that it has reported last
    local function is_voter(view, node)  -- in the new half of a joint configuration
      return (" " .. view:match("[^|]*$") .. " "):find(" " .. node .. " ") ~= nil
    end
    local function shows(view, op) return is_voter(view, op.value) == (op.f == "add") end

    -- Any node's report will do, because the one that answers may already know of a later change.
    local changes = {}  -- by client
    local function membership_changes(e)
      if e.event == "op_invoke" then
        local op = e.data:find("cluster") and cjson.decode(e.data) or none
        changes[e.client] = (op.f == "add" or op.f == "remove") and op or nil
      elseif e.event == "voters" then
        views[e.member] = e[1]
      elseif e.event == "op_ok" and changes[e.client] then
        local op = changes[e.client]
        return op.is_shown or not next(views),
          ("%s acknowledged `%s %s`, but no node's `voters` show that"):format(e.member, op.f, op.value)
      else
        return
      end
      for _, op in pairs(changes) do
        for _, view in pairs(views) do op.is_shown = op.is_shown or shows(view, op) end
      end
    end
    if ${membership} then always("membership_changes", membership_changes) end

    -- Failures with one message are one finding, so name the likely cause: otherwise a known
    -- outage would hide all others.
    local leader, is_leading, is_leaving, has_dead_connection
    local lossy = {}
    local function likely_cause(e)
      if e.event == "leader_elected" then
        leader, is_leading, is_leaving = e.member, true, false
      elseif e.member == leader and (e.event == "leader_lost" or e.event == "restart") then
        is_leading = false
      elseif e.member == leader and is_leading and e.event == "op_invoke" then
        local op = cjson.decode(e.data)
        is_leaving = is_leaving or op.f == "remove" and op.value == leader
      elseif e.event == "ended" then  -- an outage that lasted until now has lost those packets
        lossy, has_dead_connection = {}, false
      elseif e.event == "net.lost" and e.connection > 0 and e.at > 60000 then  -- long after the faults
        lossy[e.connection] = true
      elseif e.event == "net.sent" and lossy[e.connection] then
        has_dead_connection = true
      end
      if has_dead_connection then return "a node still sends on a dead connection" end
      if not leader then return "no leader was ever elected" end
      if is_leading then return end
      return is_leaving and "no leader since the last one was asked to remove itself" or "no leader"
    end

    local target
    local answers = {}  -- by node: whether it answered its latest final request, if only to refuse it
    local restores = {}  -- by node: whether its count came from a snapshot; the final write repeats
    recovers_when("replicas_catch_up", function(e)
      if e.event ~= "op_invoke" and e.event ~= "op_ok" and e.event ~= "op_fail" and e.event ~= "op_info"
         and e.event ~= "applied" and e.event ~= "restored" and e.event ~= "voters" and
         e.event ~= "restart" and e.event ~= "leader_elected" and e.event ~= "leader_lost" and
         e.event ~= "net.lost" and e.event ~= "net.sent" and e.event ~= "ended" and e.event ~= "end"
         then return end
      local op, cause = completed(e), likely_cause(e)
      if e.event == "restart" then counts[e.member] = nil end
      if has_count(e) then counts[e.member], restores[e.member] = e[1], e.event == "restored" end
      if e.event == "applied" then positions[e[2]] = e[1] end
      if e.event == "op_ok" or e.event == "op_fail" or e.event == "op_info" then
        answers[e.member] = e.event ~= "op_info" and cjson.decode(requests[e.client]).final
      end
      if e.event == "voters" then views[e.member] = e[1] end
      if op.f == "write" and op.final then target = positions[op.value] end
      if not target then return cause or "the leader does not complete the final reads and write" end
      -- Name the node that is furthest behind: a healthy one may just trail the latest final write.
      local fewest, slowest = target, nil
      for i = 1, ${nodes} do
        local count = counts["n" .. i] or 0
        if count < fewest then fewest, slowest = count, i end
      end
      if slowest then return cause or ("n%d has %d of %d writes"):format(slowest, fewest, target) end
      for i = 1, ${nodes} do
        if restores["n" .. i] then return cause or ("n%d gets writes only in snapshots"):format(i) end
        if not answers["n" .. i] then return cause or ("n%d does not answer"):format(i) end
        for k = 1, next(views) and ${nodes} or 0 do
          if not is_voter(views["n" .. i] or "", "n" .. k) then
            return cause or ("n%d does not have n%d among its `voters`"):format(i, k)
          end
        end
      end
      for i = 1, ${nodes} do
        if (views["n" .. i] or ""):find("|") then
          return cause or ("n%d stays in a joint configuration"):format(i)
        end
      end
      return true
    end)

    -- These loops would be slow to simulate until `recovery` gives up.
    local repeats = {}
    always("no_snapshot_loop", function(e)
      if e.event == "restart" or e.event == "applied" then counts[e.member] = nil end
      if e.event == "applied" then return true end
      if e.event ~= "restored" then return end
      repeats[e.member] = counts[e.member] == e[1] and repeats[e.member] + 1 or 1
      counts[e.member] = e[1]
      return repeats[e.member] < 100, e.member .. " has installed the same snapshot 100 times"
    end)

    -- It counts from the first final request, which waits for the end of all faults. A loop can keep
    -- a fault with `until_progress` from ending, so with one it waits only 10 s for the others.
    local since, sends, last_fault, awaits_progress
    always("no_message_loop", function(e)
      if e.event ~= "fired" and e.event ~= "ended" and e.event ~= "op_invoke" and e.event ~= "net.sent"
         then return end
      if e.event == "fired" or e.event == "ended" then last_fault = e.at end
      if e.event == "fired" and e.data:find("until_progress") then awaits_progress = true end
      if not since and (awaits_progress and e.at - last_fault > 10000 or
                        e.event == "op_invoke" and cjson.decode(e.data).final) then
        since, sends = e.at, 0
      end
      if e.event ~= "net.sent" or not since then return end
      if e.at - since > 10000 then since, sends = e.at, 0 end
      sends = sends + 1
      return sends < 20000, "after the faults, the nodes send 20000 messages within 10 s"
    end)

    -- A node that leaves out a part of the contract misses one of these goals.
    sometimes("snapshot_taken", function(e) return e.event == "snapshot" and e[1] > 0 end)
    sometimes("snapshot_installed", function(e)
      if e.event ~= "applied" and e.event ~= "restored" then return end
      local before = counts[e.member] or 0
      counts[e.member] = math.max(before, e[1])
      return e.event == "restored" and e[1] > before
    end)
    sometimes("leader_stepped_down", function(e) return e.event == "leader_lost" end)
    sometimes("read_served", function(e)
      if e.event ~= "op_invoke" and e.event ~= "op_ok" then return end
      return completed(e).f == "read" and type(cjson.decode(e.data).value) == "number"
    end)
    local function goal_if(is_supported, ...) if is_supported then sometimes(...) end end
    local removed = {}
    goal_if(${membership}, "voter_removed_and_added", function(e)
      if e.event ~= "voters" then return end
      for i = 1, ${nodes} do
        local pair = e.member .. " " .. i
        if not is_voter(e[1], "n" .. i) then removed[pair] = true elseif removed[pair] then return true end
      end
    end)
    local elected, accepted = {}, {}  -- by node: when; the reply may come first or second
    goal_if(${transfer}, "leadership_transferred", function(e)
      if e.event ~= "op_invoke" and e.event ~= "op_ok" and e.event ~= "leader_elected" then return end
      local op = completed(e)
      local node = e.member
      if e.event == "leader_elected" then
        elected[node] = e.at
      elseif op.f == "transfer" and op.value ~= node then
        node = op.value
        accepted[node] = e.at
      end
      return elected[node] and accepted[node] and math.abs(elected[node] - accepted[node]) < 250
    end)
recovery: 2m
tolerates:
  nodes: minority
  voters: ${membership}
fuzz:
  until: 10s
  config:
    env:  # a node takes the first value if one is not set
      SNAPSHOT_ENTRIES: [10, 10, 4, 4, 4, 30]
      TRAILING_ENTRIES: [5, 1]
      SNAPSHOT_PADDING: [0, 0, 0, 0, 0, 0, 8000, 600000]  # sockets buffer 256 KiB at each end
      BATCH_ENTRIES: [4, 4, 1, 64]
      PRE_VOTE: [1, 1, 0]
workload:
  model: lua
  clients: all
  concurrency: 6  # so that an isolated leader collects several entries
  every: 1ms..1200ms
  vary: true
  when: leader_elected
  until: 11s
  script: |
    local nodes, keys = ${nodes}, 3
    local supported = {add = ${membership}, remove = ${membership}, transfer = ${transfer}}
    -- Without `vary`, choose() returns its first value.
    local function draw_function(choose)
      local changes = choose("changes", 1, 0, 3, 8)
      local mix = {
        {"write", choose("writes", 55, 55, 200)},
        {"read", choose("reads", 27, 10, 80)},
        -- Mostly `add`, so that the cluster usually has the voters to survive a fault.
        {"add", 12 * changes},
        {"transfer", choose("transfers", 4, 0, 4, 30)},
        {"remove", choose("removals", 2, 4, 8) * changes},
      }
      local total = 0
      for _, each in ipairs(mix) do total = total + each[2] end
      local left = math.random(total)
      for _, each in ipairs(mix) do
        if left <= each[2] then return each[1], left / each[2] end
        left = left - each[2]
      end
    end
    local function generate(id, is_new_leader, context)
      -- A majority must commit and read. Transfers to the absent node could rightly keep it from that.
      if context.late and id % 5 == 0 then return {f = "read", key = "k1"} end
      if context.late then return {f = "write", key = "k1", value = id} end
      local chosen = ${request}
      if chosen then return chosen end
      local key, node = "k" .. math.random(keys), "n" .. math.random(nodes)
      local f, fraction = draw_function(context.choose)
      -- A new leader's clients get consecutive ids, so together they read every key.
      if is_new_leader and (f == "read" or f == "write") then
        return {f = "read", key = "k" .. id % keys + 1}
      end
      -- The last key is rarely written, so its value often has to come from a snapshot.
      if f == "write" then
        return {f = f, key = "k" .. (fraction < 0.08 and keys or math.random(keys - 1)), value = id}
      end
      if not supported[f] then return {f = "read", key = key} end
      local is_aimed = fraction <= context.choose("aim", 0, 0.5, 0.9)
      return {f = f, key = "cluster", value = is_aimed and context.victim or node}
    end
    local function step(value, op)
      if op.f == "write" then return true, op.value end
      return op.f ~= "read" or op.result == value
    end
    local final = {}
    for i = 1, keys do final[i] = {f = "read", key = "k" .. i} end
    table.insert(final, function(id) return {f = "write", key = "final", value = id} end)
    for i = 1, supported.add and nodes or 0 do
      table.insert(final, {f = "add", key = "cluster", value = "n" .. i})
    end
    return {generate = generate, step = step, final = final}
