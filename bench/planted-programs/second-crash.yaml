version: 2
duration: 30s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster: {process: command, nodes: 1, config: {time: virtual, run: [perl, programs.pl, second-crash],
                                               resolver: hosts, tcp: ideal, root: shared, port: auto, slow_stop: fail}}
disk: {model: durable}
