/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the program of `while_leading` like a server with a restart policy, although it moves
 * from machine to machine: see native_deployment.h. */
#include "sim/hosts/native/watch/native_deployment.h"

#include "config/yaml/memory_format.h"
#include "sim/judge/recovery/recovery_wait.h"

#define NOTE(id)    (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)
#define STABLE_TIME (10 * MUSTER_SECOND) /* an earlier exit is a failure even with code 0 */
#define LAST_EXIT   "it last exited with code %d on %s, and `muster logs` shows its output"

struct native_singleton {
    struct service_incarnations incarnations;
    bool has_run;      /* an incarnation has lasted */
    bool failed_early; /* before the first fault */
    int ending_code;   /* of the latest incarnation, even if it was told to stop */
    int code;          /* of the latest that has ended by itself, … */
    struct native_node *daemon; /* … and where */
};

static const struct native_singleton *singleton_of(const struct native_run *run)
{
    return run->deployment ? run->deployment->singleton : NULL;
}

static bool has_lasted(const struct native_singleton *x)
{
    return muster_time_since(native_now(), x->incarnations.started) >= STABLE_TIME;
}

void native_singleton_take(struct native_node *daemon, uint16_t kind, uint64_t code)
{
    struct native_run *run = daemon->run;
    struct native_singleton *x = run->deployment->singleton;
    if (!x) {
        x = run->deployment->singleton = muster_memory_take(&run->memory, sizeof *x);
        x->incarnations.started = MUSTER_NEVER;
    }
    muster_outside_advance(run->world, native_now());
    x->has_run |= has_lasted(x);
    if (kind == NOTE(PROGRAM_STARTED)) {
        service_incarnation_begin(&x->incarnations, run->world);
    } else if (kind == NOTE(PROGRAM_ENDED)) {
        x->ending_code = (int)(code & 0xff);
    } else if (x->incarnations.started != MUSTER_NEVER) {
        x->code = x->ending_code;
        x->daemon = daemon;
        x->failed_early |= !run->saw_fault;
        service_incarnation_exit(&x->incarnations, run->world, x->code << 8, has_lasted(x));
    }
}

bool native_singleton_is_in_crash_loop(const struct native_run *run)
{
    const struct native_singleton *x = singleton_of(run);
    return x && service_is_in_crash_loop(&x->incarnations, run->world);
}

void native_singleton_check_recovery(const struct native_run *run, struct recovery_status *status)
{
    const struct native_singleton *x = singleton_of(run);
    if (run->saw_fault && native_singleton_is_in_crash_loop(run))
        recovery_report(status, RECOVERY_LOOPING,
                        EVIDENCE(CRASH_LOOP, .subject = "while_leading"),
                        "the program of `while_leading` is still in a crash loop: " LAST_EXIT,
                        x->code, x->daemon->machine->name);
}

void native_singleton_report(struct native_run *run)
{
    const struct native_singleton *x = singleton_of(run);
    if (!x || x->incarnations.failures == 0)
        return;
    run->facts.singleton = (struct singleton_facts){
        .has_failed = !service_has_outlived_failures(&x->incarnations, run->world),
        .has_run = x->has_run,
        .failed_early = x->failed_early,
        .is_looping = native_singleton_is_in_crash_loop(run),
        .is_down = x->incarnations.started == MUSTER_NEVER,
        .last_exit = muster_tool_format(&run->memory, LAST_EXIT, x->code, x->daemon->machine->name),
        .daemon = x->daemon->index};
}
