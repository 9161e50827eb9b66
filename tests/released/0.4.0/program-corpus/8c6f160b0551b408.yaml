version: 2
name: program-21
seeds: 21
duration: 6s
lenient: true
fuzz: {until: 4s}
cluster: {process: command, nodes: 1, config: {run: [sh, store.sh], env: {MODE: fast}, files: {/etc/store: {text: "size = 1\n"}}, directory: '..'}}
timeline:
  - {after: 1us, until: 3.811582s, when: file.created, of: n1, then: 16.418ms, for: 172ms, crash: n1}
  - {after: 1us, until: 3.950342s, when: restart, of: n1, then: 18.507ms, for: 31.151ms, crash: n1}
  - {after: 1us, until: 3.707556s, when: printed, of: n1, then: 444us, for: 292ms, crash: n1, disk: cached}
  - {after: 1us, until: 2.79447s, when: printed, of: n1, then: 530us, for: 1.205s, crash: n1}
  - {after: 1us, until: 3.716477s, when: printed, of: n1, then: 1.523ms, for: 282ms, crash: n1}
  - {at: 329us, for: 219ms, crash: n1, disk: cached}
  - {after: 1.24ms, until: 3.990767s, when: printed, of: n1, then: 4.548ms, for: 4.685ms, crash: any}
  - {after: 5.208ms, until: 3.891096s, when: printed, of: n1, then: 1.904ms, for: 107ms, crash: all, disk: cached}
  - {at: 4s, restart: all}
