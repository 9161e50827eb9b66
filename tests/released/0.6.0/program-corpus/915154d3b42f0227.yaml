version: 2
name: program-34
seeds: 1
duration: 6s
lenient: true
fuzz: {until: 4s}
cluster: {process: command, nodes: 1, config: {run: [sh, store.sh], env: {MODE: fast}, files: {/etc/store: {text: "size = 1\n"}}, directory: '..'}}
recovery: true
timeline:
  - {after: 6us, until: 2.773s, when: printed, of: n1, for: 1.227s, crash: n1, disk: cached}
  - {after: 1.227013s, until: 3.787s, when: file.created, of: n1, for: 213ms, crash: any, path: "/state"}
  - {at: 4s, restart: all}
origin: {file: '../program.yaml', hash: '687af346'}
