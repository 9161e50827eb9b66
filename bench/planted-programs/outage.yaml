version: 2
duration: 30s
cluster: {process: command, nodes: 2, config: {time: virtual, run: [perl, programs.pl, outage],
                                               resolver: hosts, tcp: ideal, root: shared, port: auto, slow_stop: fail, child_crash: ignore}}
disk: {model: durable}
