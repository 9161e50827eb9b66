include: bank.yaml
timeline:
  - {when: code.entered, line: "bank.py:19", of: bank, nth: 2, crash: bank, for: 1s}
