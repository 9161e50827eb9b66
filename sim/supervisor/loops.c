/* SPDX-License-Identifier: Apache-2.0 */
/* What all kinds of loops share: see loops.h. */
#include "sim/supervisor/loops.h"

#include "sim/supervisor/supervisor_state.h"
#include "sim/supervisor/wait_counts.h"

#include <assert.h>

#define AGE_DIVISOR 8
/* A loop is over if it has had no round for so long. Serving a request or collecting garbage may
 * interrupt it. */
#define OVER_AFTER SECOND

void muster_supervisor_watch_loops(const struct muster_loop_callbacks *callbacks)
{
    assert(callbacks->has_had_fault && callbacks->is_disturbed && callbacks->is_known_spin);
    sv.loops = callbacks;
}

int64_t sv_loop_delay(int64_t began, int64_t limit)
{
    assert(began <= sv_now());
    return MIN((sv_now() - began) / AGE_DIVISOR, limit);
}

void sv_loop_mark(struct sv_node *n, const char *clause, int64_t delay)
{
    n->loop.until = MAX(n->loop.until, sv_now() + delay + OVER_AFTER);
    snprintf(n->loop.clause, sizeof n->loop.clause, "%s", clause);
}

void sv_loop_report(struct sv_node *n, const char *clause, int64_t delay)
{
    struct muster_waits *waits = muster_supervisor_waits();
    sv_loop_mark(n, clause, delay);
    if (sv.loops->has_had_fault(sv.options.cookie))
        waits->loops_until = MAX(waits->loops_until, (uint64_t)n->loop.until);
    const char *text = sv_format("%s %s; muster slows this loop down", n->name, clause);
    if (sv_is_first_time(text))
        sv_notify((struct muster_supervisor_event){MUSTER_SV_NOTED, .node = n->index, .data = text,
                                                   .size = strlen(text)});
}

const char *muster_supervisor_loop(int node)
{
    const struct sv_node *n = sv.nodes[node];
    return sv_now() < n->loop.until ? n->loop.clause : NULL;
}

const struct muster_spin *muster_supervisor_spin(void)
{
    return sv.spin;
}
