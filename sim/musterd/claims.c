/* SPDX-License-Identifier: Apache-2.0 */
/* Claims and their callers: see claims.h. */
#include "sim/musterd/claims.h"

#include "sim/musterd/check/check.h"
#include "sim/world/world_inside.h"

bool musterd_submits_claim(const struct muster_entry *e)
{
    return e->verb == MUSTER_DO_WORK && e->work.action &&
           strcmp(e->work.action, MUSTER_WORK_CLAIM) == 0;
}

bool musterd_has_claims(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (musterd_submits_claim(&s->timeline[i]))
            return true;
    return false;
}

static struct muster_bytes without_round(struct muster_bytes id)
{
    while (id.size > 0 && id.at[--id.size] != '.')
        continue;
    return id;
}

bool musterd_is_claim_id(const struct muster_scenario *s, struct muster_bytes id)
{
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (!musterd_submits_claim(e))
            continue;
        struct muster_bytes rest = id, job = id;
        if (e->work.period > 0)
            (void)muster_text_split(&rest, ':', &job);
        if (muster_text_equal(e->count > 1 ? without_round(job) : job, e->work.id))
            return true;
    }
    return false;
}

static uint64_t life_of(const struct muster_world *w, uint32_t p)
{
    return (uint64_t)w->process[p].incarnation * MUSTER_PROCESSES_MAX + p;
}

void musterd_write_caller(const struct muster_world *w, uint32_t p, muster_dur wait,
                          struct muster_text *t)
{
    muster_text_add_number(t, " caller=", life_of(w, p));
    if (wait > 0)
        muster_text_add_number(t, " leaves=", muster_time_add(w->now, wait));
}

/* The value of the next "key=number"; MUSTER_NEVER if there is none. */
static uint64_t take_number(struct muster_bytes *text)
{
    struct muster_bytes word = muster_text_token(text), key;
    uint64_t value;
    return muster_text_split(&word, '=', &key) && muster_text_parse_u64(word, &value) == 0
               ? value
               : MUSTER_NEVER;
}

bool musterd_answers_caller(const struct muster_world *w, uint32_t p, struct muster_bytes action,
                            muster_time *ret_leaves)
{
    enum { ARRAY, NAME, ID, REASON, PARAMS, VALUES };
    struct muster_flat_value v[VALUES];
    if (muster_check_values(action, v, VALUES) < VALUES ||
        !muster_text_equal(v[NAME].bytes, MUSTER_WORK_CLAIM))
        return false;
    const bool is_here = take_number(&v[PARAMS].bytes) == life_of(w, p);
    *ret_leaves = is_here ? take_number(&v[PARAMS].bytes) : 0;
    return true;
}
