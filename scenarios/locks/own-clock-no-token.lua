-- The same without a token: its owner stops in time, and then deletes the key, whoever has set it by now.
-- What the token is for: "Releasing the lock" of
-- https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/
local life = config.ttl - 100                 -- clocks do not run alike, and stopping takes time
while true do
  local sent = now()
  if redis("SET", "job", "locked", "NX", "PX", config.ttl) == "OK" then
    local valid, ends = sent + life, sent + (config.work or 8000)
    leading(now() < valid)
    while now() < valid and now() < ends do
      sent = now()
      local ask = store(1, valid - sent)      -- waits no longer than the lock is valid
      local renewed = ask("PEXPIRE", "job", config.ttl)
      if renewed == 0 then break end          -- it is another's by now
      if renewed then valid = sent + life end
      if now() >= valid then break end        -- the answer may have waited through a pause
      sleep(math.min(config.ttl / 3, valid - now()))
    end
    leading(false)
    redis("DEL", "job")
  end
  sleep(math.random(200, 400))
end
