version: 2
name: calls-1
seeds: 1
duration: 4s
lenient: true
fuzz: {until: 2.666666667s}
cluster: {process: command, groups: {app: {run: [perl, web.pl], ready: {port: 80}, directory: '..'}, client: {run: [perl, retry.pl], after: [app], directory: '..'}}}
recovery: true
schedule:
  - {at: 50ms, seed: 1}
timeline:
  - {at: 967.416ms, reset: app}
  - {after: 967.416ms, until: 2.659185667s, when: net.opened, of: client, then: 7.481ms, reset: app, port: 80}
  - {at: 2.100249s, reset: app}
  - {after: 2.100249s, until: 2.647778667s, when: net.opened, of: client, then: 18.888ms, reset: app, port: 80}
origin: {file: '../calls.yaml', hash: '3f52fd22'}
