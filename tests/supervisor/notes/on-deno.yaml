# Install: micromamba create -p ENV -c conda-forge deno
version: 2
include: notes.inc.yaml
cluster: {groups: {app: {run: [deno, run, -A, notes.ts], env: {DENO_NO_UPDATE_CHECK: 1}}}}
