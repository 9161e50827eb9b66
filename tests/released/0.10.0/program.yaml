version: 2
duration: 6s
cluster:
  process: command
  nodes: 1
  config: {run: [sh, store.sh], env: {MODE: fast}, files: {/etc/store: {text: "size = 1\n"}}}
fuzz: {faults: [crash]}
