# The password was changed under the running nodes. No command is accepted until it is changed back;
# the leader steps down in time and says what the store answered. A refusal is no answer: after a
# renew_deadline without a better one the store counts as lost.
include: ../answers.inc.yaml
name: answer-noauth
description: R10, NOAUTH is reported and retried
env: {ERROR: NOAUTH}
expect: [{by: 46s, event: store_lost, count: 3}]
