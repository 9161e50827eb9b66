# The common part of the campaigns in test_authority_campaigns.py. Redis has a replica, so that it can fail over and split.
version: 2
duration: 40s
cluster:
  config: {lease_ttl: 4s, heartbeat_every: 800ms, while_leading: [scheduler]}
store: {replicas: 1, lag: 200ms, persistence: everysec}
eventually: [leader_returns]
