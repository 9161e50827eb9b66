# The store cannot save to its disk and refuses writes (MISCONF). Reads still work, so everybody
# sees the leader's record go stale; it ends in time, and nobody takes it before the voters' wait
# is over.
include: ../answers.inc.yaml
name: answer-misconf
description: R10, MISCONF refuses the renewal, not the reading
env: {ERROR: MISCONF}
