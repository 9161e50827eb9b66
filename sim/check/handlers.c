/* SPDX-License-Identifier: Apache-2.0 */
/* See handlers.h. */
#include "sim/check/handlers.h"

#include <stdarg.h>
#include <stdio.h>

void muster_check_violated(struct muster_world *w, const struct muster_record *r,
                           const char *format, ...)
{
    char text[256];
    va_list ap;
    va_start(ap, format);
    vsnprintf(text, sizeof text, format, ap);
    va_end(ap);
    muster_violated(w, "%s %s", name_of(w, r), text);
}

bool muster_check_is_action(const struct muster_record *r)
{
    return r->out_action.attempt != 0 && !muster_work_is_intent(r->tag);
}

/* The second part of a key. Values are stored plus one, and an attempt needs all 64 bits. */
enum { PROCESS_AND_LOW_BIT, HIGH_BITS };

void muster_elections_add(struct muster_world *w, struct muster_elections *e,
                          const struct muster_record *elected)
{
    const uint64_t epoch = elected->leader_elected.epoch, attempt = elected->leader_elected.attempt;
    muster_check_put(w, &e->table, epoch, PROCESS_AND_LOW_BIT,
                     1 + 2 * (uint64_t)elected->process + attempt % 2);
    muster_check_put(w, &e->table, epoch, HIGH_BITS, 1 + attempt / 2);
}

bool muster_elections_find(const struct muster_elections *e, uint64_t epoch,
                           struct muster_election *ret_winner)
{
    const uint64_t low = muster_check_get(&e->table, epoch, PROCESS_AND_LOW_BIT);
    const uint64_t high = muster_check_get(&e->table, epoch, HIGH_BITS);
    if (epoch == 0 || high == 0)
        return false;
    *ret_winner = (struct muster_election){2 * (high - 1) + (low - 1) % 2, (uint32_t)(low - 1) / 2};
    return true;
}
