# Install: apt install openssh-server openssh-client
# Needs: /usr/sbin/sshd ssh
version: 2
include: [../one-server.inc.yaml]
cluster:
  commands:
    request: [ssh, -F, none, -i, /keys/key, -o, StrictHostKeyChecking=accept-new, server, 'echo hello from $(hostname)']
  config:
    events: {answer: 'hello from server'}
    mounts: {/keys: {volume: keys}}
  groups:
    server:
      setup: [ssh-keygen, -q, -t, ed25519, -N, '', -f, /keys/key]
      run: [/usr/sbin/sshd, -D, -e, -h, /keys/key, -o, AuthorizedKeysFile=/keys/key.pub]
      mounts: {/keys: {volume: keys}}
      ready: {output: Server listening}
