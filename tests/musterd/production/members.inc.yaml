# Three production daemons from PATH, restarted as systemd would. A scenario supplies
# /etc/muster/musterd.yaml, which includes base.yaml. See tests/README.md.
seeds: 2  # muster runs seed 1 twice, to check determinism
duration: ${duration:48s}
cluster:
  process: command
  nodes: 3
  script: require "promises" {}
  config:
    run: [musterd, --config, /etc/muster/musterd.yaml]
    restart_after: 1s
    stop_timeout: 150s
    env:
      ASAN_OPTIONS: abort_on_error=1:detect_leaks=0  # the leak checker needs ptrace
      MUSTER_API: $(MUSTER_STATE)/state
    files:
      /etc/muster/base.yaml:
        text: |
          node: $(MUSTER_NODE)
          members: [n1, n2, n3]
          bootstrap: all
          state: $(MUSTER_STATE)/state
          lease_ttl: 6s
          heartbeat_every: 2s
          vote_ttl: 8s
          stop_timeout: 500ms
          while_leading: [sh, /etc/muster/service]
      /etc/muster/token: {text: a-token-for-these-tests}
      # It ignores SIGTERM, so that the guard always has to kill it.
      /etc/muster/service:
        text: |
          trap '' TERM
          echo $PPID >/run/guard.pid
          echo "service runs as $$ in epoch $MUSTER_EPOCH"
          exec sleep infinity
    leads: {output: '"leader_elected","epoch":(\d+)', term: 1, until: '"leader_lost"'}
    events: {serving: 'service runs as (\d+) in epoch (\d+)'}
  commands:
    hang: [sh, -ec, 'read p <$MUSTER_API/lock; kill -STOP $p; sleep 8; kill -CONT $p']
    kill_guard: [sh, -ec, 'read p </run/guard.pid; kill -KILL $p']
    switchover: [musterctl, switchover, --wait, 1]
    reload: [musterctl, reload, --wait, 1]
timeline:
  - {at: "${shutdown:44s}", stop: [n1, n2, n3]}
always: [no_fatal_exit, one_service, epochs_rise, keeps_vote, service_returns, stops_promptly]
fuzz:
  until: ${until:28s}
  count: 1..8
  # All but lost or corrupted disks and steps of the lease clock, which the guarantees exclude, and
  # store_set, which plants the records of another cluster.
  faults: [crash, crash_torn, restart, stop, pause, slow, stall, exec,
           partition, partition_one_way, link, reset, reset_silent, dns,
           clock_drift, clock_wall, clock_store, disk_full, disk_error, disk_slow, disk_read_only,
           store_flushall, store_crash, store_failover, store_demote, store_stale_address,
           store_dump, store_restore, store_answer, store_slow, store_reset, store_evict,
           store_lose_reply, store_forget_scripts]
