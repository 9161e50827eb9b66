# Wrong on purpose: holders pause for longer than the lifetime.
version: 2
include: system.inc.yaml
fuzz: {often: [pause], without: [others], length: 30s..40s}
