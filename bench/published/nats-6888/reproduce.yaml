timeline:  # only the processes die, as in the report
  - {at: 15s, for: 200ms, crash: [nats1, nats2, nats3], disk: cached}
