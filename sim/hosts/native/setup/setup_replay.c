/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a run can use the recording of a setup, and replays it: see cached_setup.h. */
#include "sim/hosts/native/setup/cached_setup.h"

#include "sim/document/document_parts.h"
#include "sim/hosts/native/faults/native_failpoints.h"
#include "sim/hosts/native/watch/native_coverage.h"
#include "sim/supervisor/fs/machine_image.h"
#include "sim/world/timeline/faults_end.h"

#include <string.h>

struct setup_replay {
    muster_time began;
    int pid_shift;
    const uint8_t *next, *end; /* events */
};

static struct muster_supervisor_event take_event(const uint8_t **at)
{
    struct muster_supervisor_event e;
    memcpy(&e, *at, sizeof e);
    e.data = (const char *)*at + sizeof e;
    *at += sizeof e + e.size + 1;
    return e;
}

static muster_dur length_of(struct muster_bytes events)
{
    muster_dur length = 0;
    for (const uint8_t *at = events.at; at < events.at + events.size;)
        length = (muster_dur)take_event(&at).time;
    return length;
}

static bool is_given_seed(const struct native_node *n, struct muster_memory *m)
{
    static const char *const keys[] = {"setup", "env", "files"};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        const struct muster_doc *value = muster_doc_get(n->config->keys, keys[i]);
        if (value && strstr(muster_doc_yaml(value, m), SETUP_SEED_VARIABLE))
            return true;
    }
    return false;
}

/* Tools that watch a program's code or files need its process. */
static bool may_replay(const struct native_node *n, struct muster_memory *m)
{
    const struct native_run *run = n->run;
    return !world_may_disturb_setup(run->world, n->index, native_now()) && !n->traps &&
           muster_supervisor_date((int)n->index) != 0 && !is_given_seed(n, m) &&
           !native_has_failpoints(run->scenario) && !native_coverage_is_on() &&
           !native_logs_files() && muster_supervisor_is_self_contained((int)n->index);
}

static struct muster_supervisor_program without_seed(struct muster_supervisor_program p,
                                                     struct muster_memory *m)
{
    size_t count = 0;
    while (p.environment[count])
        count++;
    const char **kept = muster_memory_take(m, (count + 1) * sizeof *kept), **to = kept;
    for (const char *const *one = p.environment; *one; one++)
        if (strncmp(*one, SETUP_SEED_VARIABLE "=", sizeof SETUP_SEED_VARIABLE) != 0)
            *to++ = *one;
    p.environment = kept;
    return p;
}

/* Returns the program, or 0 if the setup must really run. */
static int begin_replay(struct native_node *n, const struct setup_recording *r)
{
    struct native_run *run = n->run;
    if (r->events.size == 0)
        return 0;
    const muster_time end = native_now() + length_of(r->events);
    run->setups_until = muster_time_max(run->setups_until, end);
    if (world_may_disturb_setup(run->world, n->index, end))
        return 0;
    const int shift =
        muster_supervisor_load_machine((int)n->index, (const char *)r->image.at, r->image.size);
    const uint8_t *events =
        (const uint8_t *)muster_memory_copy(&run->memory, (const char *)r->events.at,
                                            r->events.size);
    n->now.setup = muster_memory_take(&run->memory, sizeof *n->now.setup);
    *n->now.setup = (struct setup_replay){native_now(), shift, events, events + r->events.size};
    return take_event(&events).process.id + shift;
}

int native_setup_start(struct native_node *n, const struct muster_supervisor_program *p)
{
    struct muster_memory m = {0};
    const struct muster_supervisor_program unseeded = without_seed(*p, &m);
    int program = 0;
    if (!setup_is_recording() && may_replay(n, &m)) {
        struct setup_recording r = setup_cache_get(n, &unseeded);
        program = begin_replay(n, &r);
        setup_cache_release(&r);
    }
    if (setup_is_recording())
        program = setup_record_start(n, &unseeded);
    else if (program == 0)
        program = muster_supervisor_start((int)n->index, p);
    muster_memory_free(&m);
    return program;
}

static void shift_pids(struct muster_supervisor_event *e, int shift)
{
    e->thread += e->thread ? shift : 0;
    if (e->kind == MUSTER_SV_PRINTED) {
        e->output.program += shift;
    } else if (e->kind >= MUSTER_SV_STARTED && e->kind <= MUSTER_SV_EXITED) {
        e->process.id += shift;
        e->process.parent += e->process.parent ? shift : 0;
        e->process.program += shift;
    }
}

static void replay(struct native_node *n, const struct muster_supervisor_event *e)
{
    n->run->event_thread = e->thread;
    native_record_activity(n->run, e);
    if (e->kind == MUSTER_SV_PRINTED)
        native_printed(n->run, e->node, e->output.program, e->output.stream, e->data, e->size);
    else if (e->kind == MUSTER_SV_EXECUTED)
        native_record_file(n, strchrnul(e->data, '/'));
    else if (e->kind == MUSTER_SV_EXITED && e->process.id == e->process.program)
        native_ended(n->run, e->node, e->process.program, e->process.status);
}

void native_setup_tick(struct native_node *n)
{
    for (struct setup_replay *x; (x = n->now.setup) && x->next < x->end;) {
        const uint8_t *rest = x->next;
        struct muster_supervisor_event e = take_event(&rest);
        if (x->began + (muster_dur)e.time > native_now()) {
            native_wake_at(n->run, x->began + (muster_dur)e.time);
            return;
        }
        x->next = rest;
        e.time = (int64_t)native_now();
        shift_pids(&e, x->pid_shift);
        replay(n, &e);
    }
}
