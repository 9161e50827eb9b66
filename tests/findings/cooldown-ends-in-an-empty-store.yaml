# A cooldown ends after Redis has come back empty, and before the subject's next heartbeat.
# Its fault is out of sight then, so the action may wait for the next poll.
version: 2
name: cooldown-ends-in-an-empty-store
seeds: 33100009850
duration: 60s
lenient: true
store: {persistence: none, replicas: 1, lag: 6ms, drift: 328ppm}
cluster:
  process: muster
  nodes: 3
  voters: 3
  config:
    lease_ttl: 10000ms
    renew_deadline: 6666ms
    renew_every: 2000ms
    request_timeout: 666ms
    poll_every: 1000ms
    heartbeat_every: 2000ms
    vote_ttl: 12000ms
    health_ttl: 24000ms
    poll_interval: 4000ms
    cooldowns: {circuit_restart: 3s, cache_purge: 8s, safe_mode: 5s}
    thresholds: {circuit_open_duration: 1s}
    work_items: 16
    work_timeout: 4000ms
targets: {things: {runs: default, takes: 15ms, on_crash: random}}
eventually:
  - leader_returns
  - members_listed
  - leadership_stable
  - intents_end
  - faults_answered
  - work_ends
network: {latency: 220us..1546us, datagram: {loss: 0%, duplicate: 6%, reorder: 15%}}
clocks:
  n1: {drift: -122ppm, offset: 89s}
  n2: {drift: 271ppm, offset: 9s}
  n3: {drift: -104ppm, offset: 1s}
disk: {sync: 320us..320us}
timeline:
  - {at: 2.901674s, store: forget_scripts}
  - {at: 2.904057s, health: {n1: {failures_1h: 60, retry: CRITICAL}}}
  - {at: 4.711642s, store: lose_reply, on: any}
  - {at: 6.077919s, store: dump}
  - {at: 10.394787s, for: 94.324ms, pause: followers}
  - {after: 10.394795s, until: 23.834s, when: promised, for: 4.825s, disk: error, on: leader}
  - {at: 10.395266s, health: {n2: {system: FAILED, failed_components: 3}}}
  - {after: 10.39529s, until: 17.536s, when: action_started, for: 11.123s, pause: leader}
  - {at: 11.138787s, clock: store, step: -1925.391s}
  - {at: 12s, for: 11.513s, disk: slow, latency: 1798ms, on: n3}
  - {at: 13.623068s, clock: store, step: -378ms}
  - after: 17.356297s
    until: 28.659s
    when: lease_extended
    health: {n1: {system: FAILED, failed_components: 3}}
  - {after: 17.683408s, until: 28.659s, when: crash, store: forget_scripts}
  - {at: 26.512501s, for: 40.226ms, health: {n2: {system: FAILED, failed_components: 3}}}
  - after: 27.414826s
    until: 28.551995s
    whenever: orders_held
    then: 5us
    for: 107ms
    store: crash
  - {at: 27.420503s, for: 1.004s, store: crash}
  - {after: 27.582097s, until: 28.658878s, when: work_refused, then: 122us, store: forget_scripts}
  - {after: 28.658s, until: 28.658s, whenever: leader_elected, for: 1ms, pause: n3}
  - {at: 28.658s, for: 1ms, disk: error, on: followers}
  - {after: 28.658s, until: 28.658s, when: action_started, for: 1ms, disk: full, on: all}
  - {after: 28.658s, until: 28.658s, when: attempt_released, for: 1ms, disk: error, on: any}
