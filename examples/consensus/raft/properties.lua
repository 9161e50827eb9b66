-- SPDX-License-Identifier: Apache-2.0
-- Declares the checks of `raft` lines. Every property of the script runs this file, so the checker
-- itself is loaded only by the one that uses it.
local rules = require "raft.rules"

local function read_known_breaks(text)
  local valid, known = {none = true, all = true}, {}
  for _, rule in ipairs(rules) do
    valid[rule.name] = true
    for case in rule.cases:gmatch("%S+") do valid[rule.name .. "." .. case] = true end
  end
  for name in text:gmatch("[^%s,]+") do
    known[name] = valid[name] or
      error(("`known_breaks` has '%s', which `muster docs consensus` does not list"):format(name), 3)
  end
  return known
end

return function(known_breaks)
  local known = read_known_breaks(known_breaks)
  always("raft_lines", function(e)
    local kind = e.event
    if kind == "printed" and e.data:find("^raft ") or kind == "leader_elected" or kind == "restart" or
       kind == "applied" or kind == "restored" or kind == "snapshot" or kind == "node_ready" or
       kind == "op_invoke" and e.data:find('"cluster"') or kind == "end" then
      if not known.all then return require "raft.checker"(e, known) end
      remark("Raft's own rules are not checked, because `known_breaks` is `all`")
      return true
    end
  end)
end
