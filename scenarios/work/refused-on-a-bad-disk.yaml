# The submitter's sync fails while it accepts, though what it wrote may have landed: who is told that the
# item is refused must not see it run, were the submitter to die that very moment.
version: 2
name: refused-on-a-bad-disk
description: Work, what was refused is never run
tags: [work, crash, disk]
seeds: 1..50
duration: 120s
cluster: {nodes: 3, config: {work_items: 8}}
timeline:
  - {at: 30s, for: 5s, disk: error, of: n2}
  - {at: 30s, work: {id: a, action: circuit_restart}, on: n2}
  - {when: work_refused, of: n2, for: 7s, crash: n2}
expect:
  - {event: work_refused, of: n2, count: 1}
  - {event: work_accepted, count: 0}
  - {event: work_started, count: 0}
  - {event: work_ended, count: 0}
