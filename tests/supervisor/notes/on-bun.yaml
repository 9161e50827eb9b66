# Install: micromamba create -p ENV -c conda-forge bun
version: 2
include: notes.inc.yaml
cluster: {groups: {app: {run: [bun, notes.ts]}}}
