include: bank.yaml
timeline:
  - {when: file.synced, path: bank.db, of: bank, after: 1s, nth: 2, crash: bank, for: 1s}
