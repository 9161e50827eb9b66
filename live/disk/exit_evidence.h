/* SPDX-License-Identifier: Apache-2.0 */
/* Evidence that the previous daemon of this state directory, and its program, have exited (R22).
 *
 * Each daemon writes its incarnation into `program.lock`, together with the ID of this boot and the
 * devices and inodes of `lock` and `program.lock`. If the next one finds all of these unchanged, it
 * uses the same two locks in the same kernel. It holds `lock`, so that daemon is gone; once it gets
 * `program.lock`, so is the guard of its program. A copied directory has other inodes, and another
 * machine has another boot ID. Any error means that there is no evidence. */
#ifndef MUSTER_LIVE_DISK_EXIT_EVIDENCE_H
#define MUSTER_LIVE_DISK_EXIT_EVIDENCE_H

#include "core/types.h"

#include <uv.h>

struct muster_exit_evidence {
    int lock; /* program.lock; -1: it cannot be used */
    char predecessor[sizeof "ffffffffffffffff"]; /* empty: unknown */
    void (*tell)(void *cookie, const char *predecessor);
    void *cookie;
    uv_timer_t timer;
    muster_time give_up_at;
};

/* Read the predecessor's mark, and replace it. Call it while holding `lock`, before this daemon can
 * lead. incarnation: `incarnation_low`, or 0 to leave no mark. If the program ends within `wait`,
 * the loop calls e->tell once, with the text of MUSTER_VERB_PREDECESSOR. */
void muster_exit_evidence_open(struct muster_exit_evidence *e, uv_loop_t *loop, const char *state,
                               uint64_t incarnation, muster_dur wait);
/* has_stopped: the shutdown was graceful, so the mark is removed. The loop closes e->timer. */
void muster_exit_evidence_close(struct muster_exit_evidence *e, bool has_stopped);

#endif
