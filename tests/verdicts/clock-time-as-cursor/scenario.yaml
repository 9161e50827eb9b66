version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  groups:
    api: {run: [sleep, infinity]}
    feed: {run: [perl, feed.pl]}
    worker: {run: [sleep, infinity]}
