like: redis
title: Valkey
program: valkey-server
install: the conda-forge package valkey-server
keys: |
  # Valkey does not start if a power failure has left zeros in its log.
  run: [sh, -c, 'cd $MUSTER_STATE; for f in */*.manifest; do
        [ -f $f ] && echo y | ${bin}valkey-check-aof --fix $f; done; exec ${bin}valkey-server
        --protected-mode no --port ${port}${options}']
  ready: {output: Ready to accept connections}
