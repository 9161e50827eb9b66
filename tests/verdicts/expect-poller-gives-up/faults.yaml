# failure: expect.*polled|recovery.*n1 no longer sends PING
# no explore: there are no files
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1500ms, pause: n1, for: 1s}
  - {at: 4s, crash: api, for: 2s}
