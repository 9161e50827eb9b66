version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  groups:
    psp:
      setup: [sh, -ec, 'openssl req -x509 -newkey ed25519 -nodes -subj /CN=psp
              -keyout /tmp/psp.key -out /tmp/psp.crt; sync']
      run: [python3, -S, https_shop.py, serve]
      ready: {output: ready}
    shop: {run: [python3, -S, https_shop.py], after: [psp]}
fuzz: {nodes: [shop], proxied: [psp]}
