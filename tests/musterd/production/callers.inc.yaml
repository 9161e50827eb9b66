# A host that calls `musterctl once` as its /etc/schedule says. The period outlasts any run, so a job
# stands for one period whatever happens to the clocks.
cluster:
  script: |
    require "promises" {}
    require "jobs" {within = 25000}
  config:
    events: {job_granted: '"work_started".*"text":"(\w+):'}
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {url: "$(REDIS_URL)"}
          api: {listen: "0.0.0.0:8008", token_file: token}
          work_items: 8
  groups:
    cron:
      run: [sh, -c, '. /etc/call; . /etc/schedule; exec sleep infinity']
      env:
        ASAN_OPTIONS: abort_on_error=1:detect_leaks=0
        MUSTER_API: n1:8008,n2:8008,n3:8008
        MUSTER_TOKEN_FILE: /etc/token
      events: {job_called: 'calling (\w+)', job_ran: 'running (\w+)'}
      files:
        /etc/token: {text: a-token-for-these-tests}
        /etc/call:
          text: |
            call() {
              job=$1
              shift
              echo "calling $job"
              said=$(musterctl once "$@" $job 100d -- sh -c "echo running $job >&3" 2>&1)
              echo "$job exited with $?:" $said
            } 3>&1
always: [jobs_run_once, jobs_run]
