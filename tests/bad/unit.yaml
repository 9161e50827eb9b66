version: 2
duration: 60
network: {latency: 5 ms}
