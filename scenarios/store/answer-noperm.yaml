# An ACL no longer lets the nodes write their keys. The leader steps down in time, and the cluster
# recovers without a restart when the ACL is mended.
include: ../answers.inc.yaml
name: answer-noperm
description: R10, NOPERM is reported and retried
env: {ERROR: NOPERM}
