/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action waits for the operator's resume only while a pause stands. */
#include "core/records/pause.h"
#include "sim/musterd/check/check.h"

#include <string.h>

/* How a note on a skipped action ends if a pause stops it, and not a start or a shutdown. */
#define REMEDY "the operator's resume"

/* The newest orders of a cluster. */
struct cluster {
    bool was_paused;
    struct muster_pause pause;  /* that a leader took */
    struct muster_pause resume; /* that the voters have stored */
};

static struct cluster *cluster_of(const struct muster_world *w, const struct muster_record *r)
{
    return muster_state_of(w, muster_check_cluster(w, r->process));
}

static void keep_newer(struct muster_pause *kept, struct muster_pause order)
{
    if (muster_pause_is_newer(order, *kept))
        *kept = order;
}

HANDLER(on_asked, void, own)
{
    struct cluster *x = cluster_of(w, r);
    if (!r->pause_asked.on)
        return;
    x->was_paused = true;
    keep_newer(&x->pause, (struct muster_pause){r->pause_asked.epoch, r->pause_asked.count});
}

HANDLER(on_durable, void, own)
{
    if (!r->pause_durable.on && muster_check_hands_on(w, r->process))
        keep_newer(&cluster_of(w, r)->resume,
                   (struct muster_pause){r->pause_durable.epoch, r->pause_durable.count});
}

static bool asks_for_resume(struct muster_bytes text)
{
    const size_t size = strlen(REMEDY);
    return text.size >= size && memcmp(text.at + text.size - size, REMEDY, size) == 0;
}

HANDLER(on_skipped, void, own)
{
    const struct cluster *x = cluster_of(w, r);
    if (r->action_skipped.result != MUSTER_RESULT_SKIPPED_PAUSED || !asks_for_resume(r->data))
        return;
    muster_judged(w);
    if (!x->was_paused)
        VIOLATED(w, r, "waits for a resume, and nobody has paused the recovery");
    else if (muster_pause_is_newer(x->resume, x->pause))
        VIOLATED(w, r, "waits for a resume, and the last pause was ended under epoch " U64,
                 x->resume.epoch);
}

static const struct muster_on on[] = {
    {NOTE(PAUSE_ASKED), on_asked},
    {NOTE(PAUSE_DURABLE), on_durable},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {0},
};

const struct muster_property muster_check_pause_is_real = {
    .name = "pause_is_real",
    .rule = "an action waits for the operator's resume only after a pause that no resume has ended",
    .explain =
        "An operator stops watching once a resume is acknowledged. Checked against the commands "
        "that leaders accepted and the resumes that voters stored. A violation means that a "
        "resume was lost in a failover, or a member kept the pause in memory, so recovery is "
        "silently disabled.",
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct cluster),
    .on = on,
};
