# The scenario and the daemons both include this file.
policy: {name: failover, grace: 5s, probe_time: 3s}
poll_interval: 2s
cooldowns: {fence: 2s, promote: 2s, follow: 2s}
