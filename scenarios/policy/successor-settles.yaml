include: repair.inc.yaml
name: successor-settles
description: a policy finishes its work although the result of its last action is lost
timeline:
  - {when: target_ended, action: repair, for: 30s, crash: leader}
eventually: [policy_settles]
