/* SPDX-License-Identifier: Apache-2.0 */
/* Breakpoints for coverage, failpoints and stalls. breakpoints.c, traps.c, trap_signal.c,
 * covered_code.c, covered_scripts.c, modules.c and tracee.c are one mechanism.
 *
 * Nothing records which breakpoints a process has, so forks and snapshots need no work. A trap at a
 * point of a code map is ours, and what it means depends only on what is wanted there now. So a
 * needless one changes nothing: it takes no virtual time, and is removed. */
#ifndef MUSTER_SIM_SUPERVISOR_CODE_BREAKPOINTS_H
#define MUSTER_SIM_SUPERVISOR_CODE_BREAKPOINTS_H

#include "sim/supervisor/code/modules.h"
#include "sim/supervisor/code/places.h"

enum { MARK_FAILPOINT = 1, MARK_PLACE = 2, MARK_LOOP = 4, MARK_LINE = 8 };

struct sv_node_binary {
    struct sv_node_binary *next;
    const struct sv_binary *binary;
    uint8_t *marks; /* by point; null: it has none */
    uint8_t chosen; /* the marks that are up to date */
};

struct sv_node_code {
    unsigned generation; /* counts the changes of these callbacks */
    const struct muster_supervisor_place_callbacks *places;
    struct muster_supervisor_line_callbacks lines; /* zeroed: none */
    void (*failpoints)(void *cookie, int node, const struct sv_code_map *map, uint8_t *marks);
    struct sv_node_binary *binaries;
};

/* ---- breakpoints.c ---- */

/* Set the breakpoints that the thread's process lacks. Call this before it runs. */
void sv_breakpoints_arm(const struct sv_thread *t);
/* Set and remove those in a range of addresses, as they are wanted now. */
void sv_breakpoints_update(const struct sv_thread *t, const struct sv_module *m, uint64_t start,
                           uint64_t end);
/* Remove from a snapshot those that coverage no longer needs, so that its copies need not. */
void sv_breakpoints_prune(void);
uint8_t *sv_marks_of(const struct sv_node *n, const struct sv_binary *b); /* may be null */
struct muster_supervisor_place sv_place_of(const struct sv_binary *b, uint32_t index);

/* ---- traps.c: both return a wait status that remains to be handled, or 0 ---- */

/* Take a stop by SIGTRAP. Sets t->breakpoint if the thread is to wait there. */
int sv_trap_take(struct sv_thread *t, int status);
/* Execute the instruction at t->breakpoint, and clear that. */
int sv_trap_leave(struct sv_thread *t);

/* ---- trap_signal.c ---- */

void sv_trap_signal_exec(struct sv_thread *t);    /* for a new image; it makes a call */
long sv_trap_signal_action(struct sv_thread *t);  /* the handler of rt_sigaction for SIGTRAP */
void sv_trap_signal_restore(struct sv_thread *t); /* after a breakpoint */
/* The program is about to get a SIGTRAP of its own. Returns whether it has a handler. */
bool sv_trap_signal_deliver(struct sv_process *p);
bool sv_trap_signal_block(const struct sv_thread *t, bool blocks); /* returns the old state */

#endif
