# failure: service_runs.*cannot parse
# no explore: a crash splits no reply
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1s, short_reads: api, for: 1s}
  - {at: 3s, short_reads: client, for: 1s}
