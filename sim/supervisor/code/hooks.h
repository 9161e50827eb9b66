/* SPDX-License-Identifier: Apache-2.0 */
/* The code that hooks declare (hook_protocol.h). It goes to the callbacks of places.h, as compiled
 * code does. hook_places.c and hook_requests.c are one mechanism with breakpoints.h. */
#ifndef MUSTER_SIM_SUPERVISOR_CODE_HOOKS_H
#define MUSTER_SIM_SUPERVISOR_CODE_HOOKS_H

#include "sim/supervisor/code/places.h"

/* Gets the run's cookie. Returns the name of the nth failpoint, from 0, at this place's line or at
 * the entry of its function; null after the last. MUSTER_SV_ENTERED has that name, and no map. */
typedef const char *(*muster_supervisor_failpoint_finder)(void *cookie, int node,
                                                          const struct muster_supervisor_place *p,
                                                          bool is_entry, unsigned nth);
/* It is asked again after each muster_supervisor_watch_failpoints. */
void muster_supervisor_find_failpoints(muster_supervisor_failpoint_finder find);
/* Visit each place that any hook has declared in this run. */
void muster_supervisor_visit_hooked(void (*visit)(void *cookie,
                                                  const struct muster_supervisor_place *p),
                                    void *cookie);

#define SV_HOOK_ASSUMED_PLACES 1024 /* for sampling; a runtime loads its code bit by bit */

struct sv_thread;

struct sv_hook_place {
    struct muster_supervisor_place place;
    bool is_entry;
    bool is_reported; /* to the watcher of lines, or it ran before there was one */
};

/* ---- hook_requests.c ---- */

/* Call this at each system call. Returns its result if it is a hook's request; else 0. */
long sv_hook_serve(struct sv_thread *t);

/* ---- hook_places.c ---- */

/* Add the places of a declaration to the thread's process. The text is changed. */
void sv_hook_declare(const struct sv_thread *t, char *text);
struct sv_hook_place *sv_hook_place_at(const struct sv_thread *t, uint64_t id); /* may be null */
const char *sv_hook_failpoint(const struct sv_thread *t, const struct sv_hook_place *p,
                              bool is_entry, unsigned nth);
/* Bring the marks of the thread's process up to date. Call this before it runs. */
void sv_hook_arm(const struct sv_thread *t);
/* Report the places that its process has logged since the last call. */
void sv_hook_read_log(const struct sv_thread *t);

#endif
