# SPDX-License-Identifier: Apache-2.0
# Three members and a Redis on one machine, to try out. In this folder:
#   docker compose up --build
#   docker compose kill n1          # another member leads
# In earnest each member runs on a machine of its own.
name: muster
x-member: &member
  build: {context: ../.., dockerfile: packaging/container/Containerfile}
  command: [--config, /etc/muster/compose-member.yaml]
  depends_on: [redis]
  # A member exits with 0 when the engine stops, so `on-failure` would leave it down.
  restart: unless-stopped
  # Longer than the timeout of any action: after SIGTERM the member lets these end.
  stop_grace_period: 150s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  redis:
    image: redis:7
    restart: unless-stopped
  n1:
    <<: *member
    environment: {MUSTER_NAME: n1}
    volumes: ["n1:/var/lib/muster", "./etc:/etc/muster:ro"]
  n2:
    <<: *member
    environment: {MUSTER_NAME: n2}
    volumes: ["n2:/var/lib/muster", "./etc:/etc/muster:ro"]
  n3:
    <<: *member
    environment: {MUSTER_NAME: n3}
    volumes: ["n3:/var/lib/muster", "./etc:/etc/muster:ro"]

volumes: {n1: {}, n2: {}, n3: {}}
