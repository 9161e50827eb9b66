# The client stores one item, and sends it again if the connection closes without a reply.
version: 2
duration: 4s
cluster:
  process: command
  groups:
    app: {run: [perl, web.pl], ready: {port: 80}}
    client: {run: [perl, retry.pl], after: [app]}
fuzz: {faults: [reset]}
