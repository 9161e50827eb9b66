version: 2
duration: 30s
cluster: {process: command, nodes: 1, config: {time: virtual, run: [perl, programs.pl, second-crash],
                                               resolver: hosts, tcp: ideal, root: shared, port: auto, slow_stop: fail, child_crash: ignore}}
disk: {model: durable}
