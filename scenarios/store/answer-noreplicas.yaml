# Too few replicas follow the master, so it refuses writes (min-replicas-to-write). The leader
# loses its lease rather than write what a failover would forget.
include: ../answers.inc.yaml
name: answer-noreplicas
description: R10, NOREPLICAS refuses the renewal
env: {ERROR: NOREPLICAS}
