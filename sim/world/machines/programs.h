/* SPDX-License-Identifier: Apache-2.0 */
/* The user's programs on a simulated machine: that of `while_leading` under its guard, as
 * tools/guard runs it, and `on_change`. One mechanism with world_inside.h and entry_effects.h;
 * private to sim/world and sim/verbs.
 *
 * The guard is a process of its own. It goes on while the member is paused or slow, and after the
 * member alone has crashed. A power cut ends guard and program at once. */
#ifndef MUSTER_SIM_WORLD_MACHINES_PROGRAMS_H
#define MUSTER_SIM_WORLD_MACHINES_PROGRAMS_H

#include "core/port.h"
#include "sim/scenario.h"

struct muster_world;

/* One guard. Times are true time, but for the limits, which are on the machine's lease clock. */
struct guard {
    bool exists;
    bool is_stopping;     /* the limits can only come sooner */
    uint32_t incarnation; /* of the member that started it */
    uint64_t tag, epoch, message;
    uint64_t cause; /* the record of the last order */
    muster_time term_at, kill_at;
    muster_dur stop_timeout;
    muster_time starts_at; /* the program starts then, or has started */
    muster_time stops_at;  /* the program obeys TERM then; MUSTER_NEVER: it has got none */
};

struct programs {
    struct guard running;
    struct guard waiting;                 /* its program has not started yet */
    muster_time wake;                     /* of the guards' event in the queue; 0: none */
    /* As live/disk/exit_evidence.h: the lower halves of incarnations; 0: none. */
    uint64_t incarnation; /* of the member's newest START */
    uint32_t config;      /* that it started with */
    uint64_t predecessor; /* has crashed in this boot, and the running member does not know yet */
};

/* Carry out a PROGRAM effect of a process. cause: the number of its record. */
void programs_order(struct muster_world *w, uint32_t p, const struct muster_effect *e,
                    uint64_t message, uint64_t cause);
/* EV_GUARD */
void programs_wake(struct muster_world *w, uint32_t p);
/* The machine's lease clock or the programs' behaviour has changed: plan the next step anew. */
void programs_arm(struct muster_world *w, uint32_t p);
/* The member starts with this `incarnation_low`. If its predecessor has crashed in this boot, it is
 * told so once that one's program has ended. */
void programs_inherit(struct muster_world *w, uint32_t p, uint64_t incarnation);
/* The member has crashed; power_cut: with its machine. */
void programs_orphan(struct muster_world *w, uint32_t p, bool power_cut);

#endif
