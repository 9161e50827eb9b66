# Somebody's script runs for 25 seconds and the store answers BUSY. Nothing is executed meanwhile,
# so the leader steps down, and nobody may believe that its own command was carried out.
include: ../answers.inc.yaml
name: answer-busy
description: R10, BUSY means that nothing was executed
env: {ERROR: BUSY}
