# Replaces the suite's random requests. Each node gets one at a time, with pauses of 100 ms.
parameters:
  requests: nil  # a Lua expression for the `n`th request to a leader; all others are reads
workload:
  vary: false
  concurrency: 1
  every: 100ms
  script: |
    local n, read = 0, {f = "read", key = "k1"}
    local function write(id) return {f = "write", key = "k1", value = id} end
    local function add(node) return {f = "add", key = "cluster", value = node} end
    local function remove(node) return {f = "remove", key = "cluster", value = node} end
    local function generate(id, is_new_leader, context)
      if context.late then return id % 5 == 0 and read or write(id) end
      if context.node ~= context.leader then return read end
      n = n + 1
      return ${requests} or read
    end
    local function step(value, op)
      if op.f == "write" then return true, op.value end
      return op.f ~= "read" or op.result == value
    end
    return {generate = generate, step = step, final = {read, write, add("n1"), add("n2"), add("n3")}}
lenient: true
