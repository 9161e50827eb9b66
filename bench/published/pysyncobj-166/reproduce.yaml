timeline:  # n1 leads, and is replaced before it announces its latest commit
  - {when: committed, of: n1, after: 8s, pause: n1}
  - {when: committed, after: 9s, resume: n1}
