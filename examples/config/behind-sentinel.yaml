# A member whose Redis fails over by Sentinel. The others differ in `node` and `state`.
#
#   musterd --config examples/config/behind-sentinel.yaml --check
node: n1
members: [n1, n2, n3]
bootstrap: all                    # found the cluster once all members are there
state: /var/lib/muster/n1

store:
  sentinel:
    master: mymaster              # as in `sentinel monitor mymaster …`
    addresses: [sentinel-1, sentinel-2, sentinel-3]   # port 26379; or sentinel-1:5000
    password: "${SENTINEL_PASSWORD:}"                 # of the Sentinels; empty: none
  user: muster                    # of Redis itself
  password: "${REDIS_PASSWORD:secret}"

health: {file: /run/muster/health.json}
actions: {default: [/usr/local/bin/act]}
recovery_actions: {safe_mode: {runs_on: subject}}   # on the failed member, not on the leader
include: recovery.yaml            # which health calls for which action
