include: ledger-course.inc.yaml
name: ledger-changes-hands
description: R16, the next leader knows of an action that has begun, and keeps its cooldown
