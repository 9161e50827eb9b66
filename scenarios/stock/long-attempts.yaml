# An attempt to lead may take long. What is known to be over has to be given up before its time is.
version: 1
name: stock-long-attempts
defends: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 6s
    confirm_timeout: 20s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
fuzz: {surroundings: true, faults: [store_answer, store_forget_scripts, crash, reset, trigger], count: 1..12}
eventually: [leader_returns, campaign_repeated]
