-- The lock with a token, whose owner also looks at its own clock: it stops when the key may have expired, not when it
-- hears that it has. The time counts from before the request, which is the "validity time" of
-- https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/
local renew = [[if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
                return redis.call("PEXPIRE", KEYS[1], ARGV[2])]]
local release = [[if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
                  return redis.call("DEL", KEYS[1])]]
local life = config.ttl - 100                 -- clocks do not run alike, and stopping takes time
while true do
  local token, sent = me .. now(), now()
  if redis("SET", "job", token, "NX", "PX", config.ttl) == "OK" then
    local valid, ends = sent + life, sent + (config.work or 8000)
    leading(now() < valid)
    while now() < valid and now() < ends do
      sent = now()
      local ask = store(1, valid - sent)      -- waits no longer than the lock is valid
      local renewed = ask("EVAL", renew, 1, "job", token, config.ttl)
      if renewed == 0 then break end          -- it is another's by now
      if renewed then valid = sent + life end
      if now() >= valid then break end        -- the answer may have waited through a pause
      sleep(math.min(config.ttl / 3, valid - now()))
    end
    leading(false)
    redis("EVAL", release, 1, "job", token)
  end
  sleep(math.random(200, 400))
end
