# Four failed components and 100 failed retries are within this config's thresholds. One more of either is not.
version: 2
name: configured-thresholds
description: a vote follows the configured thresholds
tags: [consensus, health]
seeds: 1..10
duration: 150s
cluster:
  nodes: 3
  config: {thresholds: {failed_components: 5, retry_failures_1h: 100}}
timeline:
  - {at: 20s, health: {all: {failed_components: 4, failures_1h: 100}}}
  - {at: 60s, health: {all: {failures_1h: 101}}}
  - {at: 100s, health: {all: {failed_components: 5}}}
expect:
  - {during: [20s, 60s], mode: PRIMARY}
  - {during: [80s, 100s], mode: HEURISTIC}
  - {during: [120s, 150s], mode: SAFE}
