# A new member with `authority: store` joins voters, and Redis loses every record twice while that member is paused.
# It cannot see that the leader has restored its record in between, which is a known split-brain case of that setting.
version: 2
name: record-lost-twice-around-a-pause
seeds: 33100025536
duration: 44s
lenient: true
assumptions: {consistent_store: false}
cluster:
  process: muster
  nodes: 3
  config: {authority: voters, lease_ttl: 4s, heartbeat_every: 800ms, vote_ttl: 4800ms}
  configs: {store: {authority: store}, witness: {witness: true}, longer: {lease_ttl: 5s}}
eventually: [leader_returns, members_listed]
network: {latency: 3404us..10213us}
clocks:
  n1: {drift: -333ppm, offset: 5537s}
  n2: {drift: 204ppm, offset: 19s}
  n3: {drift: 409ppm, offset: 37s}
disk: {sync: 678us..2036us}
timeline:
  - {at: 0s, crash: n3}
  - {after: 2s, until: 28.88s, when: acquired, step_down: n1}
  - {at: 3.734125s, for: 520ms, disk: read_only, on: n3}
  - {at: 13.543615s, every: 181ms, count: 19, store: evict, key: epoch}
  - {at: 15.612s, store: evict, key: leader}
  - {at: 15.612s, store: evict, key: settings}
  - {at: 15.612s, restart: n3, config: store}
  - {at: 15.6762s, for: 6.747s, pause: n3}
  - {at: 22.4222s, for: 1.546s, pause: leader}
  - {at: 22.4222s, store: evict, key: leader}
  - {at: 22.4222s, store: evict, key: settings}
  - {at: 22.4222s, store: evict, key: node}
  - after: 22.478032s
    until: 28.879127s
    when: executor_started
    then: 873us
    store: evict
    key: node
  - {at: 28.88s, restart: all}
  - {at: 28.88s, crash: n3}
