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

void muster_elections_add(struct muster_elections *e, const struct muster_record *elected)
{
    struct muster_election *slot = &e->at[elected->arg[0] % MUSTER_ELECTIONS_KEPT];
    if (slot->epoch <= elected->arg[0]) /* twice, where voters have lost their disks */
        *slot = (struct muster_election){elected->arg[0], elected->arg[1], elected->process};
}

const struct muster_election *muster_elections_find(const struct muster_elections *e,
                                                    uint64_t epoch, bool *ret_forgotten)
{
    const struct muster_election *slot = &e->at[epoch % MUSTER_ELECTIONS_KEPT];
    *ret_forgotten = slot->epoch > epoch;
    return slot->epoch == epoch && epoch != 0 ? slot : NULL;
}
