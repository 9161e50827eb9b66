# Install: micromamba create -p ENV -c conda-forge elixir
version: 2
include: notes.inc.yaml
cluster: {groups: {app: {run: [elixir, notes.exs]}}}
