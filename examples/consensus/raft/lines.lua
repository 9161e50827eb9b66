-- SPDX-License-Identifier: Apache-2.0
-- Parses `raft` lines.
local FORMS = {
  start = "", loaded = "", term = "TERM", vote = "TERM NODE",
  entry = "INDEX TERM HASH CHANGE", queued = "INDEX TERM HASH CHANGE", synced = "INDEX TERM",
  snapshot = "INDEX TERM VOTERS", cut = "INDEX LAST [TERM]",
  commit = "INDEX", apply = "INDEX TERM", config = "VOTERS [INDEX]",
  request = "NODE TERM INDEX LOGTERM", grant = "NODE TERM", deny = "NODE TERM",
  prerequest = "NODE TERM INDEX LOGTERM", pregrant = "NODE TERM", pregranted = "NODE TERM",
  append = "NODE TERM INDEX LOGTERM COMMIT", ack = "NODE TERM INDEX", handover = "NODE TERM",
  ask = "ID", heard = "NODE", read = "ID [INDEX]",
}

local is_member = {}
for _, name in ipairs(members) do is_member[name] = true end

-- Each reader returns nil for a bad word.
local function read_word(word) return word end
local function read_number(word) return #word <= 15 and word:find("^%d+$") and tonumber(word) or nil end
local function read_node(word) return is_member[word] and word or nil end

local function read_voters(word)  -- sorted, so that equal sets are equal strings
  local halves = {}
  for half in (word .. "|"):gmatch("(.-)|") do
    local names = {}
    for name in (half .. ","):gmatch("(.-),") do
      if names[name] or not (is_member[name] or half == "none") then return nil end
      names[name] = true
      table.insert(names, name)
    end
    table.sort(names)
    table.insert(halves, table.concat(names, ","))
  end
  return table.concat(halves, "|")
end

local function read_change(word)
  if word == "-" then return false end
  return word == "change" and word or read_voters(word)
end

local READERS = {NODE = read_node, VOTERS = read_voters, CHANGE = read_change, HASH = read_word,
                 ID = read_word}
local fields = {}  -- by kind
for kind, form in pairs(FORMS) do
  fields[kind] = {}
  for bracket, name in form:gmatch("(%[?)(%u+)") do
    table.insert(fields[kind], {name = name, is_optional = bracket ~= ""})
  end
end

local function mistake(kind, what)
  return nil, ("%s; write `raft %s`"):format(what, (kind .. " " .. FORMS[kind]):match("^(.-) ?$"))
end

-- Returns {kind, index, values…}, or nil and what is wrong.
return function(text)
  local next_word = text:sub(#"raft " + 1):gmatch("%S+")
  local line = {kind = next_word() or ""}
  if not fields[line.kind] then return nil, "`muster docs consensus` lists no such line" end
  for i, field in ipairs(fields[line.kind]) do
    local word = next_word()
    if not word and field.is_optional then break end
    if not word then return mistake(line.kind, field.name .. " is missing") end
    line[i] = (READERS[field.name] or read_number)(word)
    if line[i] == nil then return mistake(line.kind, field.name .. " is invalid") end
    if field.name == "INDEX" then line.index = line[i] end
  end
  if next_word() then return mistake(line.kind, "it has too many words") end
  return line
end
