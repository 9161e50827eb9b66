# A replica has lost its master and serves no stale data: every command is refused.
# Nobody leads by what they read before.
include: ../answers.inc.yaml
name: answer-masterdown
description: R10, MASTERDOWN is retried until renew_deadline
env: {ERROR: MASTERDOWN}
