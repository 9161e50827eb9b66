version: 2
name: echoed-at-once
description: R4, a renewal is confirmed without waiting for anybody's next poll, at little cost
tags: [availability]
seeds: 1..10
duration: 80s
cluster:
  config: {poll_every: 1400ms}  # so that polls drift against renewals
  script: |
    local sent
    always("confirmed_at_once", function(e)
      if e.event == "out.request" and e.data and e.data[1] == "EVALSHA" then sent = e.at end
      if e.event == "lease_extended" then return e.at - sent < 300, "it took " .. e.at - sent .. " ms" end
    end)
expect: [{during: [30s, 80s], counter: store_commands, at_most: 400}]
always: [confirmed_at_once]
