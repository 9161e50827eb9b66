version: 2
duration: 30s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster: {process: command, nodes: 2, config: {time: virtual, run: [perl, programs.pl, periodic],
                                               resolver: hosts, tcp: ideal, root: shared, port: auto, slow_stop: fail}}
disk: {model: durable}
fuzz: {often: [crash, partition], without: [others]}  # so that the length of a fault decides
