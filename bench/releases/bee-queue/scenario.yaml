version: 2
include: system.inc.yaml
eventually: [jobs_complete]
fuzz: {until: 20s}
