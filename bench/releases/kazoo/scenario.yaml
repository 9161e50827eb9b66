version: 2
include: system.inc.yaml
always: [limit_holds]
