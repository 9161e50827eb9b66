/* SPDX-License-Identifier: Apache-2.0 */
/* The file in which a shard records its progress, for its own restart and for the merge. It lies
 * among the findings, as shard-I-of-N.txt, and has a name and a number on each line, after the
 * lines of shard_checks.h. */
#ifndef MUSTER_SIM_CAMPAIGN_SHARD_STATE_H
#define MUSTER_SIM_CAMPAIGN_SHARD_STATE_H

#include <limits.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#define MUSTER_SHARDS_MAX          1000000
#define MUSTER_SHARD_STATE_PATTERN "shard-*-of-*.txt"

struct muster_shard_state {
    uint64_t shard, shards;              /* shard: from 1 */
    uint64_t scenarios, limits;          /* hashes of their names, and of the options */
    uint64_t next;                       /* the number of the next input */
    uint64_t runs, failed, simulated_ns; /* of all inputs before that */
    uint64_t spent_runs, spent_ns, spent_cpu_ns; /* of the current budget */
    uint64_t finding_code;                       /* the exit code that its findings give */
    uint64_t finished, exit_code;                /* 0 while it runs, and after an interrupt */
    uint64_t finding_files; /* with those in unshrunk/; 0.5.0 did not count them */
};

/* False if the text is not a whole, valid state. Unknown names are skipped, for later versions. */
bool muster_shard_state_parse(const char *text, size_t size, struct muster_shard_state *ret);
/* The same for a file; also false if that cannot be read. */
bool muster_shard_state_read(const char *path, struct muster_shard_state *ret);
/* Read the state of the shard that has written a finding: of several in its directory, the one with
 * the highest finding_code. False if there is none. */
bool muster_shard_state_beside(const char *finding, struct muster_shard_state *ret);

void muster_shard_state_path(const char *directory, const struct muster_shard_state *s,
                             char path[static PATH_MAX]);
/* Append the state to a stream from muster_atomic_open, which may be null, and replace the file.
 * False, with errno, if that fails. */
bool muster_shard_state_commit(FILE *out, const char *path, const struct muster_shard_state *s);

#endif
