# The scenario and the daemons both include this file.
policy: {name: drain, grace: 5s}
poll_interval: 2s
cooldowns: {drain: 5s, restart: 20s, undrain: 5s}
recovery_actions:
  restart: {cooldown_per: member}
