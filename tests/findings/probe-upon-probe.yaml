# The way to the targets is so slow that some seals of a new leader time out. Their ends arrive while it asks the targets
# whether they answer: that must not bring the next question, whose cancelled answers would bring another.
version: 2
name: probe-upon-probe
description: R12, a leader asks its targets one question at a time
seeds: 1..20
duration: 60s
include: ../../scenarios/enhanced/policies.inc.yaml
targets: {things: {runs: default, takes: 100ms}}
timeline:
  - {at: 10s, for: 40s, link: n1-things, latency: 1500ms..6s}
  - {at: 10s, for: 40s, link: n2-things, latency: 1500ms..6s}
  - {at: 10s, for: 40s, link: n3-things, latency: 1500ms..6s}
expect:
  - {event: unsealed, at_least: 1}
