# Gossip dies down after changes of membership. This runs the standard agent, without a driver.
version: 2
duration: 45s
cluster:
  process: command
  nodes: 4
  config:
    run: [serf, agent, -config-file, /etc/serf.json]
    files:
      /etc/serf.json:
        text: '{"bind": "$(MUSTER_ADDRESS)", "retry_join": ["n1", "n2"], "retry_interval": "1s", "leave_on_terminate": true}'
    ready: {port: 7946}
    restart_after: 1h   # an agent exits after `serf leave`
  commands:
    leave: [serf, leave]
    evict: [sh, -c, 'serf force-leave n$(shuf -i 1-4 -n 1)']
    event: [serf, event, deploy]
  script: |
    local sent = {}
    eventually("gossip_settles", function(e)
      if e.event == "net.sent" and e.at > 40000 and e.at <= 45000 and e.connection == 0 then
        sent[e.member] = (sent[e.member] or 0) + 1
      end
      if e.event ~= "end" then return end
      for node, n in pairs(sent) do
        if n > 40 then return false, node .. " sent " .. n .. " packets in the last 5 s; 10 are normal" end
      end
      return true
    end, {event = "net.sent", port = 7946})
recovery: false   # a node that has left stays down
