version: 2
name: calls-4
seeds: 1
duration: 4s
lenient: true
fuzz: {until: 2.666666667s}
cluster: {process: command, groups: {app: {run: [perl, web.pl], ready: {port: 80}, directory: '..'}, client: {run: [perl, retry.pl], after: [app], directory: '..'}}}
recovery: true
schedule:
  - {at: 50ms, seed: 4}
timeline:
  - {after: 50.002ms, until: 2.666666667s, when: net.sent, of: client, reset: client, reply: half, port: 80, calls: 'POST /items'}
  - {after: 50.002ms, until: 2.666666667s, when: net.sent, of: client, reset: client, reply: half, port: 80, calls: 'GET /items'}
origin: {file: '../calls.yaml', hash: '3f52fd22'}
