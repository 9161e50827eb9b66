version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, catch_up.pl], events: {copied: copied}}
  script: |
    recovers_when("copies", function(e) return e.event == "copied", "nothing is copied" end)
