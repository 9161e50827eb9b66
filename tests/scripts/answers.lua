local cut_me, crash_it, done = event "cut_me", event "crash_it", event "done"

always("all_is_asked", function(e)
  if e.event == "done" then return true end
end)

local function same(got, wanted)
  if got ~= wanted then error("got " .. tostring(got) .. ", not " .. tostring(wanted), 2) end
end

same(config.request_timeout, 200)
same(config.share, 0.5)
same(config.on, true)
same(config.word, "7")
same(table.concat(members, " "), "n1 n2")

if me == "n2" then return end
same(redis("SET", "k", "v"), "OK")
same(redis("SET", "k", "v", "NX"), nil)
same(redis("GET", "k"), "v")
same(redis("INCRBY", "n", 1e15), 1e15)
local list = redis("MGET", "k", "none", "k")
same(#list, 3)
same(list[2], false)
same(list[3], "v")

local answer, why = redis("INCR", "k")
same(answer, nil)
same(why, "ERR value is not an integer or out of range")
answer, why = redis("SET", "k", "v", "PX", 10000 / 3)
same(why, "ERR value is not an integer or out of range")

crash_it()
sleep(100)
answer, why = redis("GET", "k")
same(answer, nil)
same(why, "connection refused")
sleep(1000)
same(redis("PING"), "PONG")
cut_me()
local before = now()
answer, why = redis("GET", "k")
same(answer, nil)
same(why, "timeout")
same(now() - before, 200)
sleep(300) -- no late answer comes either, so the connection is given up
answer, why = redis("GET", "k")
same(why, "connection refused") -- it was never sent

-- Errors can be caught, also around what waits.
local good, text = pcall(function() sleep(5) error("away", 0) end)
same(good, false)
same(text, "away")
good, text = pcall(function(a) sleep(5) return a end, 17)
same(text, 17)
same(pcall(error, "away"), false)
done()
