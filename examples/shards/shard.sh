#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# A Slurm job array that runs a campaign as 64 shards. submit.sh submits it. To fuzz your own
# scenario, put its file in place of `--nodes 3`, here and there.
#SBATCH --array=1-64
#SBATCH --cpus-per-task=8
#SBATCH --time=08:30:00
#SBATCH --requeue
#SBATCH --open-mode=append
out=out/$SLURM_ARRAY_TASK_ID
exec muster fuzz --nodes 3 --time 8h --jobs "${SLURM_CPUS_PER_TASK:-1}" \
    --shard "$SLURM_ARRAY_TASK_ID/64" --corpus "$out/corpus" -o "$out/findings"
