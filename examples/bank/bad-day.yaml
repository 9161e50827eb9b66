include: bank.yaml
duration: 10s
timeline:
  - {at: 1s, for: 2s, partition: [[client], [bank]]}
  - {at: 5s, for: 1s, pause: bank}
  - {at: 8s, for: 1s, crash: bank}
