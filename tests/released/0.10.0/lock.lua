local renew = [[if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
                return redis.call("PEXPIRE", KEYS[1], ARGV[2])]]
while true do
  if redis("SET", "app:leader", me, "NX", "PX", config.ttl) == "OK" then
    leading(true)                                     -- from here on the report shows it as the leader
    while sleep(config.ttl / 3) and redis("EVAL", renew, 1, "app:leader", me, config.ttl) == 1 do end
    leading(false)
  end
  sleep(1000)
end
