# The nodes print each kind of Raft line. Only the last one breaks a rule.
version: 2
include: examples/consensus/consensus.inc.yaml
seeds: 1
duration: 1s
workload: null
fuzz: null
tolerates: null
recovery: false
lenient: true
timeline: [{at: 990ms, pause: all}]
cluster: {config: {run: [sh, -c, 'exec perl raft_story.pl "$(cat raft-lines.txt)"']}}
