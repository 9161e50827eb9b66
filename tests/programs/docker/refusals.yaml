# Services of the image `base`. In Docker and in muster, the first of each pair fails, and the second
# prints "works". Beside it run `app` and its sidecar `side`, and conf/ has only the directory sub.
tmpfs-mode:
  - {user: "5", tmpfs: [/run], command: [touch, /run/a]}
  - {user: "5", tmpfs: [/new, /tmp], command: [touch, /new/a, /tmp/a]}
nested-mount:
  - volumes:
      - {type: volume, target: /conf/new}
      - &conf {type: bind, source: ./conf, target: /conf, read_only: true}
  - volumes: [{type: volume, target: /conf/sub}, *conf]
directory-on-file:
  - volumes: [{type: bind, source: ./conf, target: /bin/touch}]
  - volumes: [{type: bind, source: ./conf, target: /run}]
hosts-file:
  - command: [sed, -i, "", /etc/hosts]
  - command: [sed, -i, "", /etc/passwd]
sidecar:
  - command: [getent, hosts, side]
  - command: [getent, hosts, app]
