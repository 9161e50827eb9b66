-- SPDX-License-Identifier: Apache-2.0
-- Three counters. Their functions are unknown to the built-in models, apart from `read`.
return {
  init = 0,
  step = function(count, op)
    if op.f == "increment" then return true, count + 1 end
    return op.result == count
  end,
  generate = function(id)
    local key = "k" .. math.random(3)
    if math.random(3) == 1 then return {f = "read", key = key} end
    return {f = "increment", key = key, value = id}
  end,
  final = {{f = "read", key = "k1"}, {f = "read", key = "k2"}, {f = "read", key = "k3"}},
}
