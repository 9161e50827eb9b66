# What the scenarios of this folder have in common: three members want to do one job at a time, each for 8 s, under a
# lock that lives for 3 s. The locks are the .lua files; `muster run scenarios/locks --process FILE.lua` tries yours.
version: 2
tags: [locks]
duration: 60s
cluster: {process: token.lua, nodes: [app1, app2, app3], config: {ttl: 3s, work: 8s, request_timeout: 500ms}}
