/* SPDX-License-Identifier: Apache-2.0 */
/* Says why a timeline entry found nothing to act on, and what to write instead. */
#include "sim/verb.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

static void write_time(muster_time t, char text[32])
{
    struct muster_text out = muster_text_in(text, 32);
    muster_text_add_duration(&out, t);
}

/* "nobody leads yet at 10s: …". A new cluster waits for one lease before its first election. */
static int explain_no_leader(const struct muster_world *w, const struct muster_entry *e, char *text,
                             size_t size)
{
    char now[32], reason[96];
    struct muster_text t = muster_text_in(reason, sizeof reason);
    write_time(w->now, now);
    if (w->system->explain_no_leader && !w->counting.has_led) {
        muster_text_add(&t, " yet: ");
        w->system->explain_no_leader(w->scenario->config, w->now, &t);
    }
    const int n = snprintf(text, size, "nobody leads at %s%s", now, t.length > 0 ? reason : "");
    for (uint32_t i = 0; i < w->mistakes.count; i++)
        if (w->mistakes.at[i].kind == MUSTER_MISTAKE_COMMAND)
            return n + snprintf(text + n, size - (size_t)n,
                                "; Redis refuses what members ask: %.80s",
                                w->mistakes.at[i].text);
    if (e->when != 0)
        return n + snprintf(text + n, size - (size_t)n, "; say `optional: true` if that may be");
    char first[32], last[34] = "";
    write_time(e->spread > 0 ? e->at : w->now, first);
    if (e->spread > 0) {
        memcpy(last, "..", 2);
        write_time(e->at + e->spread, last + 2);
    }
    return n + snprintf(text + n, size - (size_t)n,
                        "; write `after: %s, when: leader_elected` for `at: %s%s`, or a later time",
                        first, first, last);
}

/* What keeps a process from being hit; null if nothing does. */
static const char *obstacle(const struct process *x, enum muster_hits hits)
{
    switch (hits) {
    case MUSTER_HITS_ANY:
        break;
    case MUSTER_HITS_RUNNING:
        return x->running ? NULL : "is down";
    case MUSTER_HITS_AWAKE:
        return !x->running ? "is down" : x->paused ? "is paused already" : NULL;
    case MUSTER_HITS_PAUSED:
        return !x->running ? "is down" : x->paused ? NULL : "is not paused";
    case MUSTER_HITS_DOWN:
        return x->running ? "is running" : NULL;
    }
    return NULL;
}

void entry_explain_miss(struct muster_world *w, uint32_t entry, char *text, size_t size)
{
    const struct muster_entry *e = &w->scenario->timeline[entry];
    const struct muster_timeline_verb *verb = muster_verbs[e->verb];
    uint32_t found[SELECTION_MAX];
    const struct muster_selector *unmatched = entry_unmatched(w, e);
    struct muster_selected one = {.selector = unmatched ? *unmatched : (struct muster_selector){0}};
    const struct muster_selection who = unmatched ? (struct muster_selection){&one, 1} : e->who;
    const uint32_t count = select_processes(w, &who, found);
    const char *why = count > 0 ? obstacle(&w->process[found[0]], verb->hits) : NULL;
    char now[32];
    int n = 0;
    write_time(w->now, now);
    if (unmatched && unmatched->kind == MUSTER_SELECT_LEADER && count == 0)
        n = explain_no_leader(w, e, text, size);
    else if (why)
        n = snprintf(text, size, "%s %s at %s; say `optional: true` if that may be",
                     w->process[found[0]].name, why, now);
    else
        n = snprintf(text, size, "nothing matches at %s; say `optional: true` if that may be", now);
    if (n > 0 && (size_t)n < size)
        snprintf(text + n, size - (size_t)n, ": %s", e->text);
}
