# Sentinel does not reconfigure a replica that has only ever followed the right primary.
# Doing so disconnects the replica's clients.
version: 2
include: ../../../examples/servers/redis-sentinel.inc.yaml
duration: 45s
cluster:
  nodes: [client]
  config:
    run: [redis-cli, -h, redis1, -r, '-1', -i, 1, incr, counter]
    restart_after: 1s
  groups:
    redis:
      run: [redis-server, $(MUSTER_STATE)/redis.conf, --replica-announce-ip, $(MUSTER_NODE)]
    sentinel:
      restart_after: 1s
      files:
        $(MUSTER_STATE)/sentinel.conf:
          text: |
            sentinel resolve-hostnames yes
            sentinel announce-hostnames yes
            sentinel announce-ip $(MUSTER_NODE)
            sentinel monitor mymaster redis1 6379 2
            sentinel down-after-milliseconds mymaster $(DOWN_AFTER_MS)
            sentinel failover-timeout mymaster $(FAILOVER_TIMEOUT_MS)
  script: |
    local follows, resolved = {}, {}
    always("replicas_left_alone", function(e)
      if e.event == "dns.lookup" then
        if e.data:find(" A: ") then resolved[e.member] = e.data:find(" A: %d") end
      elseif e.event == "printed" then
        local new = e.data:match("Connecting to MASTER (%S+):")
        if new then follows[e.member] = (follows[e.member] or new) == new and new or "several" end
        local replica, primary = e.data:match("%+fix%-slave%-config slave (%S+):.* @ mymaster (%S+)")
        if not replica or follows[replica] ~= primary then return true end
        return ("%s reconfigures %s, which follows %s already%s"):format(
          e.member, replica, primary, resolved[e.member] and "" or ", after a failed lookup")
      end
    end, {event = "printed"}, {event = "dns.lookup"})
always: [replicas_left_alone]
