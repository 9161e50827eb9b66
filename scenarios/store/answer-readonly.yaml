# The master was made a replica, and nobody has told the clients: every write is refused. The leader
# keeps its pace and steps down in time; it does not believe in a record that it cannot renew.
include: ../answers.inc.yaml
name: answer-readonly
description: R10, READONLY is retried until renew_deadline, then the leader steps down
env: {ERROR: READONLY}
