/* SPDX-License-Identifier: Apache-2.0 */
/* The leader's duty: the user's program runs on the member that leads (`while_leading`), and
 * another one is told when a member's role, mode or phase changes (`on_change`). Rule R17 of
 * docs/musterd/singleton-services.md.
 *
 * The member decides when the program starts and stops. A guard outside of the member enforces two
 * limits, TERM and KILL, so that they apply even if the member is killed or stands still. The
 * member moves the limits with each renewal. KILL is never later than the end of the lease, and the
 * member releases its lease only when the guard has reported the end of the program.
 *
 *   IDLE -leads-> RUNNING -leadership ends, or is to end-> STOPPING -has ended-> IDLE
 *                 RUNNING -ends by itself-> IDLE, for a pause that doubles each time */
#ifndef MUSTER_CORE_DUTY_DUTY_H
#define MUSTER_CORE_DUTY_DUTY_H

#include "core/base/text.h"
#include "core/config.h"
#include "core/health/health.h"
#include "core/port.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_ROLE_CHANGES_MAX  8 /* changes that wait for `on_change`; then the oldest is lost */
#define MUSTER_RESTART_PAUSE_MAX (60 * MUSTER_SECOND) /* a pause doubles up to this */

/* The member as the duty sees it, at one instant. */
struct muster_duty_view {
    muster_time now;
    uint64_t epoch;     /* of the leadership that the member knows to last; 0: of none */
    const char *leader; /* the member that has it; "": none */
    bool is_own;        /* this member has it, … */
    muster_time until;  /* … with a lease until then, … */
    bool may_start;     /* … and may start something under it now (R13) */
    bool yielding;      /* a handover waits for the program to end */
    bool draining;      /* the member is shutting down */
    enum muster_fallback_mode mode;
    const char *phase; /* null: the member has none, or does not know it yet */
};

enum muster_program_state {
    MUSTER_PROGRAM_IDLE,
    MUSTER_PROGRAM_RUNNING,
    MUSTER_PROGRAM_STOPPING,
};

/* The program of `while_leading`. Times are those of the own lease clock. */
struct muster_leader_program {
    enum muster_program_state state;
    uint64_t runs;  /* since the start of the member */
    uint64_t epoch; /* of the last run */
    muster_time started_at;
    muster_time kill_at;    /* as the guard was last told */
    uint32_t failures;      /* runs in a row that ended by themselves, under this epoch */
    muster_time restart_at; /* no run starts before; 0: no pause is under way */
};

struct muster_role_change {
    bool leads;
    uint64_t epoch;
    char leader[MUSTER_NODE_NAME_MAX + 1]; /* empty: not known */
};

/* The calls of `on_change`: one at a time, in the order of the changes of role. Each call has the
 * mode and phase of its own time, so their changes need no queue. */
struct muster_role_changes {
    struct muster_role_change last; /* the newest change */
    uint64_t calls;                 /* since the start of the member */
    bool is_called;                 /* the last call has not ended */
    uint32_t count;
    struct muster_role_change waiting[MUSTER_ROLE_CHANGES_MAX]; /* the oldest first */
    enum muster_fallback_mode mode; /* as in the last call */
    char phase[MUSTER_NAME_MAX + 1];
};

struct muster_duty {
    const struct muster_duty_config *cfg;
    struct muster_leader_program program;
    struct muster_role_changes changes;
};

/* The member's next step after the end of the program. */
enum muster_duty_wish {
    MUSTER_DUTY_GO_ON,
    MUSTER_DUTY_HAND_OVER, /* it keeps failing: another member should try, if there is one */
    MUSTER_DUTY_SHUT_DOWN, /* it has done its work (`on_exit: stop`) */
};

/* *d is zeroed. cfg outlives it. */
void muster_duty_init(struct muster_duty *d, const struct muster_duty_config *cfg);

/* Take a PROGRAM input. One that ends no open effect is ignored. */
enum muster_duty_wish muster_duty_ended(struct muster_duty *d, const struct muster_input *in,
                                        struct muster_effects *out);

/* Start, extend or stop the program, and tell of a new role. Call it at the end of every input. */
void muster_duty_advance(struct muster_duty *d, const struct muster_duty_view *v,
                         struct muster_effects *out);

/* When the pause before a restart ends; MUSTER_NEVER: there is none. */
muster_time muster_duty_deadline(const struct muster_duty *d);

/* True from the start of the program until the guard has reported its end. */
static inline bool muster_duty_may_run(const struct muster_duty *d)
{
    return d->program.state != MUSTER_PROGRAM_IDLE;
}

/* True if `on_change` has been told of every change, and has ended. */
static inline bool muster_duty_has_told_all(const struct muster_duty *d)
{
    return !d->changes.is_called;
}

/* "idle", "running", "stopping", or "restarting" during the pause after a failure. */
const char *muster_program_state_text(const struct muster_leader_program *p);

/* Append " program=running failures=0"; nothing without `while_leading`. */
void muster_duty_describe(const struct muster_duty *d, struct muster_text *t);

struct muster_state; /* core/base/layout.h */
/* Add all that the duty keeps in memory. */
void muster_duty_state(struct muster_duty *d, struct muster_state *s);

#ifdef __cplusplus
}
#endif

#endif
