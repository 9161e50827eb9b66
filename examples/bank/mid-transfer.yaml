include: bank.yaml
cluster:
  groups:
    bank:
      events: {debited: 'debited (\w+)'}
timeline:
  - {when: debited, nth: 2, crash: bank, for: 1s}
