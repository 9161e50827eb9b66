# Properties of locks, semaphores and elections. A driver prints:
#   uses LOCK                        when it starts
#   got LOCK PERMITS of LIMIT        when it becomes a holder
#   holds LOCK                       after each round trip to the server, until it is told of a loss
#   alive LOCK                       for other progress, if its scenario declares that event
# A paused holder overlaps with its successor, so an overlap counts only after six round trips.
cluster:
  process: command
  nodes: 3
  config:
    restart_after: 1s
    events:
      uses: '^uses (\w+)'
      got: '^got (\w+) (\d+) of (\d+)'
      holds: '^holds (\w+)'
  script: |
    local terms, current = {}, {}
    always("limit_holds", function(e)
      if e.event == "got" then
        terms[e[1]] = terms[e[1]] or {}
        table.insert(terms[e[1]], {permits = e[2], limit = e[3], trips = {}, in_use = 0})
        current[e.member .. e[1]] = #terms[e[1]]
      end
      if e.event ~= "holds" then return end
      local all, mine = terms[e[1]], current[e.member .. e[1]]
      for later = mine, #all do  -- count those who carry on after each acquisition
        local term = all[later]
        term.trips[mine] = (term.trips[mine] or 0) + 1
        if term.trips[mine] == 6 then term.in_use = term.in_use + all[mine].permits end
        if term.in_use > term.limit then return e[1] .. " has too many holders" end
      end
      return true
    end)
    local last, users = {}, {}
    eventually("nobody_is_stuck", function(e)
      if e.event == "uses" or e.event == "got" or e.event == "alive" then
        local user = e[1] .. " of " .. e.member
        if not last[user] then table.insert(users, user) end
        last[user] = e.event == "uses" and 0 or e.at
      end
      if e.event ~= "end" then return end
      for _, user in ipairs(users) do
        if e.at - last[user] > 20000 then return false, user .. " made no progress for 20 s" end
      end
      return true
    end)
