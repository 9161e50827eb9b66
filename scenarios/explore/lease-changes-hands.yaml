include: lease-course.inc.yaml
name: lease-changes-hands
description: R3 to R5, a leader that is cut off is replaced, and never leads beside its successor
