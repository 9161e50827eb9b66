# Wrong on purpose: appends are expected to survive a power failure.
version: 2
include: system.inc.yaml
