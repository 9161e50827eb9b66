/* SPDX-License-Identifier: Apache-2.0 */
/* Anomalies of the health file: new or standing. */
#include "live/health/health_anomalies.h"

#include <assert.h>
#include <string.h>

/* The index of a type in the last reading; last->count if the reading did not list it. */
static uint32_t find_type(const struct muster_live_anomalies *last, const char *type)
{
    uint32_t i = 0;
    while (i < last->count && strcmp(last->at[i].type, type) != 0)
        i++;
    return i;
}

static bool has_risen(uint32_t recurrence, uint32_t before)
{
    return recurrence != MUSTER_LIVE_NOT_SAID && before != MUSTER_LIVE_NOT_SAID &&
           recurrence > before;
}

void muster_live_anomalies_compare(struct muster_live_told *told,
                                   const struct muster_live_anomalies *found, muster_time now,
                                   muster_dur again, bool ret_comes[MUSTER_LIVE_ANOMALIES_MAX])
{
    struct muster_live_told before = *told;
    told->last = told->active = *found;
    for (uint32_t i = 0; i < found->count; i++) {
        uint32_t k = find_type(&before.last, found->at[i].type);
        ret_comes[i] = k == before.last.count ||
                       has_risen(found->at[i].recurrence, before.last.at[k].recurrence) ||
                       muster_time_since(now, before.at[k]) >= again;
        told->at[i] = ret_comes[i] ? now : before.at[k];
        told->until[i] = muster_time_add(now, again);
    }
    for (uint32_t k = 0; k < before.active.count; k++) {
        if (told->active.count == MUSTER_LIVE_ANOMALIES_MAX || now >= before.until[k] ||
            find_type(found, before.active.at[k].type) < found->count)
            continue;
        told->until[told->active.count] = before.until[k];
        told->active.at[told->active.count++] = before.active.at[k];
    }
}

static void add_number(struct muster_text *t, const char *key, uint32_t value)
{
    if (value == MUSTER_LIVE_NOT_SAID)
        return;
    muster_text_add(t, key);
    muster_text_add_u64(t, value);
}

void muster_live_anomaly_text(const struct muster_live_anomaly *a, bool comes,
                              struct muster_text *t)
{
    muster_text_add(t, "type=");
    muster_text_add(t, a->type);
    add_number(t, " severity_ppm=", a->severity_ppm);
    add_number(t, " confidence_ppm=", a->confidence_ppm);
    add_number(t, " recurrence=", a->recurrence);
    muster_text_add(t, comes ? "" : " stands=yes");
    muster_text_add(t, a->metadata[0] ? " metadata="
                                      : ""); /* must be last: it takes the rest of the line */
    muster_text_add(t, a->metadata);
    assert(!muster_text_is_cut(t));
}
