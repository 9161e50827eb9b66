/* SPDX-License-Identifier: Apache-2.0 */
/* Replays a whole trace, and compares it with its records. */
#include "core/banned.h"

#include "sim/trace/player.h"

#include "core/version.h"

#include <stdio.h>
#include <string.h>

/* The run hash finds changes in records that do not affect any process. */
static void check_hash(const struct muster_trace *t, uint64_t hash,
                       struct muster_divergence *divergence)
{
    if (hash == t->hash)
        return;
    divergence->found = true;
    snprintf(divergence->text, sizeof divergence->text,
             "all effects are the same, but the records have run hash %016llx and the last line "
             "says %016llx: a record was changed that no process depends on",
             (unsigned long long)hash, (unsigned long long)t->hash);
}

int muster_player_play(struct muster_player *p, const struct muster_trace *t,
                       struct muster_divergence *divergence)
{
    int error = 0;
    memset(divergence, 0, sizeof *divergence);
    while (!error && muster_trace_at(t, muster_player_position(p)))
        error = muster_player_step(p, divergence);
    /* Only a truncated trace may end between an input and its effects. */
    if (!error && t->complete)
        error = muster_player_finish(p, divergence);
    if (!error && t->complete && !muster_player_accepts_masks(p))
        check_hash(t, muster_player_hash(p), divergence);
    return divergence->found ? MUSTER_E_INVALID : error;
}

int muster_trace_replay(const struct muster_trace *t, const struct muster_registry *registry,
                        muster_time from, muster_time until, uint16_t node,
                        struct muster_divergence *divergence, struct muster_diagnostics *d)
{
    memset(divergence, 0, sizeof *divergence);
    struct muster_player *p = muster_player_open(t, registry, d);
    if (!p)
        return MUSTER_E_INVALID;
    muster_player_compare(p, from, until, node);
    int error = muster_player_play(p, t, divergence);
    if (error && !divergence->found)
        muster_complain_of(d, MUSTER_SEVERITY_ERROR, t->path, 0, "out of memory");
    muster_player_close(p);
    return error;
}

const char *muster_trace_other_release(const struct muster_trace *t)
{
    if (strcmp(t->version, "0.2.0") == 0)
        return "0.2.0 or 0.3.0"; /* both write this version */
    return strcmp(t->version, MUSTER_VERSION) == 0 ? NULL : t->version;
}
