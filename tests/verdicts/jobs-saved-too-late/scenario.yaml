version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, mailer.pl], acts: {output: 'sent mail (\d+)'}}
always: [no_job_twice]
