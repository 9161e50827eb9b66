#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Submits shard.sh, and a job that merges the results. Run it in a directory that all nodes share.
# The merge needs `afterany`, because Slurm counts a shard with a finding as failed.
job=$(sbatch --parsable shard.sh)
sbatch --dependency="afterany:$job" --cpus-per-task=8 --output=merge.out \
    --wrap 'muster fuzz --nodes 3 --runs 0 --merge out --corpus corpus -o findings'
