# Found by muster fuzz: jobs_complete
# never true in the final 135408 ms without faults: the delayed job 626892665 never finished
version: 2
name: scenario-27
include: system.inc.yaml
seeds: 18
schedule:
  - {at: 7.001s, seed: 27}
timeline:
  - {after: 9s, when: done, for: 2.236s, partition: [[store], [n1]]}
  - {after: 12.5s, when: done, for: 3.707s, partition: [[n1], [store]]}
  - {after: 17.3s, when: accepted, for: 5.748339s, partition: [[n1], [store]]}
expect_failure: jobs_complete
