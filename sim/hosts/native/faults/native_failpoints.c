/* SPDX-License-Identifier: Apache-2.0 */
/* See native_failpoints.h. */
#include "sim/hosts/native/faults/native_failpoints.h"

#include "sim/hosts/native/faults/native_code_search.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/verdict.h"
#include "sim/supervisor/code/failpoints.h"
#include "sim/supervisor/code/hooks.h"
#include "sim/world/observe/event_filter.h"
#include "sim/world/world_inside.h"

#include <stdlib.h>

/* The points of a place in one executable or library. */
struct resolved_place {
    struct resolved_place *next;
    const struct sv_code_map *map;
    size_t count;
    uint32_t point[];
};

/* A filter that names code. */
struct native_failpoint {
    struct native_failpoint *next;
    const struct muster_event_filter *filter;
    struct muster_mark mark;
    uint32_t entry; /* MUSTER_ANY: it is an expectation's */
    uint32_t node;  /* or MUSTER_ANY */
    muster_time from, until;
    bool is_armed;
    struct resolved_place *resolved;
};

static const struct resolved_place *resolve(struct native_run *run, struct native_failpoint *f,
                                            const struct sv_code_map *map)
{
    struct resolved_place *r = f->resolved;
    struct muster_buffer points = {0};
    struct muster_code_place place;
    while (r && r->map != map)
        r = r->next;
    if (r)
        return r;
    (void)muster_place_read(f->filter->place, &place);
    native_find_place(map, &place, &points);
    r = muster_memory_take(&run->memory, sizeof *r + points.used);
    *r = (struct resolved_place){f->resolved, map, points.used / sizeof *r->point};
    if (points.used)
        memcpy(r->point, points.at, points.used);
    free(points.at);
    f->resolved = r;
    return r;
}

static bool is_on(const struct native_failpoint *f, int node)
{
    return f->node == MUSTER_ANY || f->node == (uint32_t)node;
}

static void choose(void *self, int node, const struct sv_code_map *map, uint8_t *marks)
{
    struct native_run *run = self;
    for (struct native_failpoint *f = run->failpoints; f; f = f->next) {
        if (!f->is_armed || !is_on(f, node))
            continue;
        const struct resolved_place *r = resolve(run, f, map);
        for (size_t i = 0; i < r->count; i++)
            marks[r->point[i]] |= MUSTER_SUPERVISOR_FAILPOINT;
    }
}

/* Entries with the same place share its events. */
static bool is_first_with_place(const struct native_run *run, const struct native_failpoint *f,
                                int node)
{
    for (const struct native_failpoint *x = run->failpoints; x; x = x->next)
        if (x->is_armed && is_on(x, node) && strcmp(x->filter->place, f->filter->place) == 0)
            return x == f;
    return false;
}

static const char *find_in_hook(void *self, int node, const struct muster_supervisor_place *p,
                                bool is_entry, unsigned nth)
{
    const struct native_run *run = self;
    for (const struct native_failpoint *f = run->failpoints; f; f = f->next) {
        struct muster_code_place place;
        if (!f->is_armed || !is_first_with_place(run, f, node))
            continue;
        (void)muster_place_read(f->filter->place, &place);
        if (is_entry == !place.line && native_is_hooked_place(&place, p) && nth-- == 0)
            return f->filter->place;
    }
    return NULL;
}

static void watch(const struct native_run *run, const struct native_failpoint *f)
{
    for (int node = 0; node < (int)run->scenario->members; node++)
        if (is_on(f, node))
            muster_supervisor_watch_failpoints(node, choose);
}

/* A `stack` needs no breakpoints, and is listed only to be checked. Generated entries are lenient,
 * and a fix may well remove one of their functions. */
static void add(struct native_run *run, struct native_failpoint f)
{
    if (!f.filter || !(f.filter->place || (f.filter->stack && !run->scenario->lenient)))
        return;
    f.next = run->failpoints;
    run->failpoints = memcpy(muster_memory_take(&run->memory, sizeof f), &f, sizeof f);
    muster_supervisor_find_failpoints(find_in_hook);
    watch(run, &f);
}

static bool has_filter(const struct muster_scenario *s, bool counts_stacks)
{
    for (uint32_t i = 0; i < s->entry_count + s->expect_count; i++) {
        const struct muster_event_filter *f =
            i < s->entry_count ? s->timeline[i].filter : s->expect[i - s->entry_count].filter;
        if (f && (f->place || (counts_stacks && f->stack)))
            return true;
    }
    return false;
}

bool native_has_failpoints(const struct muster_scenario *s)
{
    return has_filter(s, false);
}

bool native_names_code(const struct muster_scenario *s)
{
    return has_filter(s, true);
}

void native_failpoints_open(struct native_run *run)
{
    const struct muster_scenario *s = run->scenario;
    run->failpoints = NULL;
    for (uint32_t i = s->expect_count; i-- > 0;)
        add(run, (struct native_failpoint){.filter = s->expect[i].filter,
                                           .mark = s->expect[i].mark,
                                           .entry = MUSTER_ANY,
                                           .node = MUSTER_ANY,
                                           .until = s->expect[i].at});
    for (uint32_t i = s->entry_count; i-- > 0;) {
        const struct muster_entry *e = &s->timeline[i];
        const bool has_node = e->has_of && e->of.kind == MUSTER_SELECT_MEMBER;
        add(run, (struct native_failpoint){.filter = e->filter,
                                           .mark = e->mark,
                                           .entry = i,
                                           .node = has_node ? e->of.index : MUSTER_ANY,
                                           .from = e->at,
                                           .until = e->until ? e->until : MUSTER_NEVER});
    }
}

static bool has_triggered(const struct native_run *run, const struct native_failpoint *f)
{
    return f->entry != MUSTER_ANY && run->world->entry[f->entry].triggered;
}

void native_failpoints_update(struct native_run *run)
{
    for (struct native_failpoint *f = run->failpoints; f; f = f->next) {
        const bool is_spent = has_triggered(run, f) && !run->scenario->timeline[f->entry].whenever;
        const bool waits = f->filter->place && !is_spent && native_now() >= f->from &&
                           native_now() <= f->until && !world_is_prolonged(run->world);
        if (waits != f->is_armed)
            watch(run, f);
        f->is_armed = waits;
    }
}

void native_failpoint_entered(struct native_run *run, const struct muster_supervisor_event *e)
{
    struct muster_supervisor_event named = *e;
    if (!e->code.map)
        native_record_activity(run, e);
    for (struct native_failpoint *f = run->failpoints; f && e->code.map; f = f->next) {
        if (!f->is_armed || !is_first_with_place(run, f, e->node))
            continue;
        const struct resolved_place *r = resolve(run, f, e->code.map);
        named.data = f->filter->place;
        named.size = strlen(named.data);
        for (size_t i = 0; i < r->count; i++)
            if (r->point[i] == e->code.point)
                native_record_activity(run, &named);
    }
}

/* In a lenient run, a fault may have kept the program from starting. */
static void check_places(struct native_run *run, const struct native_failpoint *f, const char *list)
{
    char text[FAILURE_TEXT_SIZE];
    struct muster_text problem = muster_text_in(text, sizeof text);
    struct muster_code_place place;
    bool is_uncertain;
    do {
        if (!list)
            return;
        list = muster_place_read(list, &place);
    } while (native_has_place(run, &place, &problem, &is_uncertain));
    if (run->world->failed)
        judge_explain(run->world, text, NULL);
    else if ((run->scenario->lenient && run->saw_fault) || is_uncertain)
        service_warn(run->world, "%s", text);
    else
        world_fail(run->world, MUSTER_CAUSE_TIMELINE, "timeline", text, f->mark);
}

void native_failpoints_finish(struct native_run *run)
{
    const struct muster_world *w = run->world;
    for (const struct native_failpoint *f = run->failpoints; f; f = f->next) {
        const struct world_failure *x = judge_failure(w);
        const bool has_failed = x && x->mark.line == f->mark.line &&
                                x->mark.column == f->mark.column &&
                                x->mark.source == f->mark.source;
        if (has_triggered(run, f) || !(w->failed ? has_failed : w->now == w->end))
            continue;
        check_places(run, f, f->filter->place);
        check_places(run, f, f->filter->stack);
    }
}
