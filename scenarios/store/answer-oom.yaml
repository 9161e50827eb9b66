# The store is out of memory and refuses writes that need more. The renewal is one of them: the
# leader steps down in time and the next one is elected when there is room again.
include: ../answers.inc.yaml
name: answer-oom
description: R10, OOM refuses the renewal
env: {ERROR: OOM}
