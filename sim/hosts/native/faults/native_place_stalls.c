/* SPDX-License-Identifier: Apache-2.0 */
/* See native_place_stalls.h. */
#include "sim/hosts/native/faults/native_place_stalls.h"

#include "config/yaml/path_beside.h"
#include "sim/hosts/native/faults/native_failpoints.h"
#include "sim/hosts/native/native_python.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/code/places.h"
#include "sim/supervisor/code/start_arguments.h"
#include "sim/supervisor/thread_states.h"
#include "sim/supervisor/tracee/elf_summary.h"
#include "sim/world/timeline/stall_places.h"
#include "sim/world/world_inside.h"

#define BUCKETS       256
#define CATCH_DIVISOR 8 /* threads to be held are caught in this first part of `for` */

static const char python_hook[] = {
#embed "sim/hosts/native/python/muster_stalls.py" suffix(, 0)
};

struct pass_counter {
    struct pass_counter *next;
    uint64_t id;
    uint32_t passes;
};

struct named_place {
    struct named_place *next;
    struct muster_stall_name name;
};

struct armed_entry {
    struct armed_entry *next;
    struct native_trap trap;
    muster_time catches_until;
    struct named_place *names;
    bool has_only_lines; /* among them */
    struct muster_stall_sample sample;
    struct pass_counter *counters[BUCKETS];
};

struct place_stalls {
    struct armed_entry *entries;
    const char *text; /* of the stall that has yet to be recorded, or null */
    muster_dur delay;
};

bool native_stalls_in_code(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (muster_stalls_at_places(e) ||
            (e->verb == MUSTER_DO_STALL && e->when == MUSTER_EVENT_CODE_ENTERED))
            return true;
    }
    return false;
}

void native_place_stalls_prepare(struct native_node *n, struct service_environment *e)
{
    /* These runtimes would start one worker for the one CPU, and its stall would stop all tasks. */
    static const char *const workers[][2] = {
        {"GOMAXPROCS", "8"}, {"TOKIO_WORKER_THREADS", "4"}, {"RAYON_NUM_THREADS", "4"}};
    if (!n->config->is_test && !native_stalls_in_code(n->run->scenario))
        return;
    for (size_t i = 0; i < sizeof workers / sizeof *workers; i++)
        if (!service_environment_get(e, workers[i][0]))
            service_environment_set(e, workers[i][0], workers[i][1]);
    native_python_hook(n, e, "muster_stalls", python_hook);
}

void native_python_executed(struct native_node *n, const struct muster_supervisor_event *e)
{
    if (!native_has_failpoints(n->run->scenario) || !sv_elf_of(strchrnul(e->data, '/')).is_python)
        return;
    const char *directory = native_python_install(n, "muster_stalls", python_hook);
    muster_supervisor_prepend_variable(e->node, e->process.id, "PYTHONPATH", directory, ':');
    muster_supervisor_prepend_variable(e->node, e->process.id, "MUSTER_FAILPOINTS", "1", ':');
}

/* ---- choosing ---- */

static bool is_in_file(const char *path, struct muster_bytes file)
{
    const size_t size = strlen(path);
    return file.size == 0 ||
           (size >= file.size && muster_text_equal(file, path + size - file.size) &&
            (size == file.size || path[size - file.size - 1] == '/'));
}

static bool is_named(const struct muster_stall_name *name, const struct muster_supervisor_place *p)
{
    if (name->function.size == 0)
        return p->ordinal == 0 && p->line == name->line && is_in_file(p->file, name->file);
    return p->line_rank == name->line_rank && p->ordinal == name->ordinal &&
           muster_text_equal(name->function, p->function) && is_in_file(p->file, name->file);
}

static bool is_listed(const struct armed_entry *a, const struct muster_supervisor_place *p)
{
    const struct named_place *x = a->has_only_lines && p->ordinal > 0 ? NULL : a->names;
    while (x && !is_named(&x->name, p))
        x = x->next;
    return x != NULL;
}

static struct muster_stall_passes passes_of(const struct armed_entry *a,
                                            const struct muster_supervisor_place *p)
{
    const struct muster_entry *e = a->trap.entry;
    if ((e->stall.place && !is_listed(a, p)) || native_now() >= a->catches_until ||
        (a->sample.skips_dependencies && p->is_dependency))
        return (struct muster_stall_passes){0};
    if (e->stall.place)
        return (struct muster_stall_passes){e->stall.pass, e->stall.pass};
    return muster_stall_sample_passes(&a->sample, p->id, p->count);
}

static bool wants(void *self, int node, const struct muster_supervisor_place *p)
{
    const struct armed_entry *a = ((struct native_run *)self)->node[node].place_stalls->entries;
    while (a && passes_of(a, p).last == 0)
        a = a->next;
    return a != NULL;
}

/* ---- stalling ---- */

static uint32_t count_pass(struct armed_entry *a, uint64_t id, struct muster_memory *m)
{
    struct pass_counter **c = &a->counters[id % BUCKETS];
    while (*c && (*c)->id != id)
        c = &(*c)->next;
    if (!*c)
        *c = muster_memory_take(m, sizeof **c);
    (*c)->id = id;
    return ++(*c)->passes;
}

static muster_dur choose_delay(const struct native_node *n, struct armed_entry *a)
{
    const struct muster_entry *e = a->trap.entry;
    if (e->stall.place)
        return e->stall.by ? e->stall.by : MUSTER_NEVER;
    if (n->run->scenario->members == 1 && muster_supervisor_count_threads((int)n->index) == 1)
        return 0; /* nothing could overtake it */
    return muster_stall_sample_delay(&a->sample, native_now());
}

static const char *describe(const struct muster_supervisor_place *p, uint32_t pass,
                            struct muster_memory *m)
{
    return muster_tool_format(
        m, MUSTER_STALL_AT "%s+%u%s%s" MUSTER_STALL_PASS "%u", p->function, p->line_rank,
        p->ordinal ? muster_tool_format(m, ".%u", p->ordinal) : "",
        p->file[0] ? muster_tool_format(m, " (%s:%u)", muster_path_name(p->file), p->line) : "",
        pass);
}

static int64_t reached(void *self, int node, int, const struct muster_supervisor_place *p,
                       bool *keep)
{
    struct native_run *run = self;
    struct native_node *n = &run->node[node];
    struct place_stalls *all = n->place_stalls;
    muster_dur delay = 0;
    *keep = false;
    for (struct armed_entry *a = all->entries; a && !world_is_prolonged(run->world);
         a = a->next) {
        const struct muster_stall_passes passes = passes_of(a, p);
        if (passes.last == 0)
            continue;
        const uint32_t pass = count_pass(a, p->id, &run->memory);
        *keep |= pass < passes.last;
        if (pass < passes.first || pass > passes.last || all->text)
            continue;
        delay = muster_time_min(choose_delay(n, a), a->trap.until - native_now());
        if (delay == 0)
            continue;
        all->text = describe(p, pass, &run->memory);
        all->delay = delay;
        n->now.stall.trap = &a->trap;
        n->now.stall.until = muster_time_max(n->now.stall.until, native_now() + delay);
    }
    return (int64_t)delay;
}

/* The loader has checked them. */
static void parse_names(struct armed_entry *a, const char *names, struct muster_memory *m)
{
    a->has_only_lines = true;
    while (*names) {
        const size_t size = strcspn(names, "\n");
        struct named_place *x = muster_memory_take(m, sizeof *x);
        (void)muster_stall_name_parse(muster_memory_copy(m, names, size), &x->name);
        x->next = a->names;
        a->names = x;
        a->has_only_lines &= x->name.function.size == 0;
        names += size + (names[size] != 0);
    }
}

void native_place_stalls_arm(struct native_node *n, const struct muster_entry *e)
{
    static const struct muster_supervisor_place_callbacks callbacks = {wants, reached};
    const struct muster_world *w = n->run->world;
    const muster_time until = e->lasts ? w->now + e->lasts : MUSTER_NEVER;
    assert(muster_stalls_at_places(e));
    if (!n->place_stalls)
        n->place_stalls = muster_memory_take(&n->run->memory, sizeof *n->place_stalls);
    struct armed_entry **link = &n->place_stalls->entries;
    while (*link && (*link)->trap.entry != e)
        link = &(*link)->next;
    if (!*link)
        *link = muster_memory_take(&n->run->memory, sizeof **link);
    struct armed_entry *a = *link;
    *a = (struct armed_entry){.next = a->next,
                              .trap = {.entry = e, .fired = w->because, .until = until},
                              .catches_until = until};
    if (e->stall.place)
        parse_names(a, e->stall.place, &n->run->memory);
    else
        a->sample = muster_stall_sample_of(e, w->seed, n->index);
    if (e->stall.places && !e->stall.by)
        a->catches_until = w->now + e->lasts / CATCH_DIVISOR;
    muster_supervisor_watch_places((int)n->index, &callbacks);
}

void native_place_stalls_describe(struct native_node *n, struct muster_record *r)
{
    struct place_stalls *all = n->place_stalls;
    if (!all || !all->text)
        return;
    r->thread_stalled.delay = all->delay;
    r->data = muster_text_bytes(all->text);
    all->text = NULL;
}
