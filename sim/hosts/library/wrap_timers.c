/* SPDX-License-Identifier: Apache-2.0 */
/* The timers of a wrapped member: a list that is sorted by time. */
#include "sim/hosts/library/wrapped_member.h"

#include <assert.h>

static void add_timer(muster_dur delay, muster_dur period, void (*callback)(void *), void *arg)
{
    struct wrap_member *m = wrap_current();
    if (!callback)
        wrap_abort("a timer needs a callback");
    struct wrap_item *timer = wrap_item_new((struct muster_bytes){0});
    timer->callback = callback;
    timer->arg = arg;
    timer->due = muster_time_add(m->now, delay);
    timer->period = period;
    struct wrap_item **link = &m->timers.first;
    while (*link && (*link)->due <= timer->due)
        link = &(*link)->next;
    timer->next = *link;
    *link = timer;
}

void muster_wrap_after(muster_dur delay, void (*callback)(void *arg), void *arg)
{
    add_timer(delay, 0, callback, arg);
}

void muster_wrap_every(muster_dur period, void (*callback)(void *arg), void *arg)
{
    if (period == 0)
        wrap_abort("muster_wrap_every needs a period above 0");
    add_timer(period, period, callback, arg);
}

void muster_wrap_cancel(void (*callback)(void *arg), void *arg)
{
    struct wrap_item **link = &wrap_current()->timers.first;
    while (*link) {
        struct wrap_item *timer = *link;
        if (timer->callback == callback && timer->arg == arg) {
            *link = timer->next;
            muster_wrap_free(timer);
        } else {
            link = &timer->next;
        }
    }
}

/* The next period counts from now, so that a pause is not followed by a burst of calls. It is set
 * first, so that the callback can cancel it. */
void wrap_timer_fire(struct wrap_member *m)
{
    struct wrap_item *timer = wrap_queue_take(&m->timers);
    assert(timer && timer->due <= m->now);
    if (timer->period > 0)
        add_timer(timer->period, timer->period, timer->callback, timer->arg);
    timer->callback(timer->arg);
    muster_wrap_free(timer);
}
