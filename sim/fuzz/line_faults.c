/* SPDX-License-Identifier: Apache-2.0 */
/* See line_faults.h.
 *
 * A line is rare if the baseline does not reach it. From its first fault on, each run has a
 * one-time breakpoint at each rare line that has a call or a memory access. Only the patterns
 * `delays`, `second_fault` and `follow_up` stall threads there, because such stalls would upset the
 * elections that other patterns arrange. */
#include "sim/fuzz/line_faults.h"

#include "sim/fuzz/aimed_faults.h"

#define WEIGHT_UNIT (UINT64_C(1) << 40)
#define ENTRIES_MAX 4  /* with lines, in a new plan */
#define LINES_MAX   32 /* in one entry */
#define NAMES_SIZE  (MUSTER_PLAN_KEYS_SIZE / 4 * 3) /* the rest is for the entry's other keys */
#define HITS_MAX    8  /* more stalls would leave a run no time to reach anything */
#define DEPTH_MAX   4

#define CRASH_ONE_IN 4 /* inputs with such stalls */

struct line_list {
    struct plan_value name[LINES_MAX + 1];
    uint32_t count;
    size_t size;
};

/* It has its own generator, so programs without such lines get the same inputs as without it. */
static struct muster_random generator_of(const struct muster_strategy_turn *t)
{
    return plan_generator(t->seed ^ UINT64_C(0x6c696e6573000000));
}

/* False if the list is full. */
static bool add_line(struct line_list *list, const struct muster_guide_line *line)
{
    assert(line);
    const char *name = line->first.name;
    for (uint32_t i = 0; i < list->count; i++)
        if (strcmp(list->name[i].text, name) == 0)
            return true;
    list->size += strlen(name) + 2;
    if (list->count == LINES_MAX || list->size > NAMES_SIZE)
        return false;
    list->name[list->count++] = QUOTED(NULL, name);
    return true;
}

/* Long enough for timeouts to pass, both on the node and on its peers. */
static muster_dur draw_stall(const struct aim *a)
{
    return draw_bounded(a->f, a->span / 16, a->span / 3, a->r);
}

static bool add_stalls(const struct aim *a, struct muster_member_set nodes,
                       const struct line_list *list, struct plan_period period, muster_dur by)
{
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, MUSTER_FAULT_STALL, period, a->r);
    const struct plan_value places = {PLAN_LIST, "place", .items = list->name};
    assert(list->count > 0);
    if (!e || !ENTRY_SET(e, NODES("stall", a->f, nodes), places, LENGTH("by", by)))
        return false;
    a->p->count++;
    return true;
}

/* One entry thus waits for all armed lines, and a finding names its line as robustly as a stall. */
static void crash_at_stall(const struct aim *a, uint32_t node, muster_time from)
{
    const struct muster_occurrence o = {.after = from,
                                        .kind = MUSTER_EVENT_THREAD_STALLED,
                                        .node = (uint16_t)node,
                                        .peer = MUSTER_NOBODY};
    if (!(a->p->allowed & FAULT(CRASH)))
        return;
    struct muster_plan_entry *e = aim_add_fault(a, MUSTER_FAULT_CRASH, &o);
    if (e)
        e->when = aim_trigger(&o);
}

/* ---- in a new plan ---- */

/* All lines get about as many stalls, or those that log any error would get most. Null if these
 * nodes have no line. */
static const struct muster_guide_line *draw_line(const struct aim *a,
                                                 struct muster_member_set nodes)
{
    const struct muster_guide_line *chosen = NULL;
    uint64_t total = 0;
    for (const struct muster_guide_line *x = a->g->line; x < a->g->line + a->g->line_count; x++)
        if (muster_member_set_has(nodes, x->first.node) &&
            draw_replaces(a->r, WEIGHT_UNIT / x->runs, &total))
            chosen = x;
    return chosen;
}

void plan_arm_rare_lines(const struct muster_strategy_turn *t)
{
    struct muster_random r = generator_of(t);
    const struct aim a = aim_of(t->plan, t->frame, t->guide, &r);
    const struct muster_guide_line *line = draw_line(&a, plan_members(a.f));
    /* Under `at_once`, the armed nodes would count as faulty all the time. */
    if (!line || a.p->count == 0 || plan_sets(a.f, "at_once") || one_in(&r, 3))
        return;
    const struct muster_member_set nodes = plan_replicas(a.f, line->first.node);
    /* Most lines are not reached, so add some until so many can be expected to be. */
    uint64_t budget = a.g->surveys * (1 + below(&r, HITS_MAX));
    for (uint32_t i = 0; i < ENTRIES_MAX && budget > 0; i++) {
        struct line_list list = {0};
        for (; budget > 0 && line && add_line(&list, line); line = draw_line(&a, nodes))
            budget = muster_time_since(budget, line->runs);
        if (!add_stalls(&a, nodes, &list, (struct plan_period){a.from, a.span}, draw_stall(&a)))
            return;
    }
    if (one_in(&r, CRASH_ONE_IN))
        crash_at_stall(&a, draw_among(nodes, &r), a.from);
}

/* ---- following up ---- */

/* High for a line that few runs reach and few follow-ups have hit. */
static uint64_t weight_of(const struct muster_strategy_turn *t, const struct muster_guide_line *x)
{
    const struct muster_plan *p = muster_guide_plan(t->guide, x->run);
    if (!p || p->depth >= DEPTH_MAX || plan_spare(p, t->frame) == 0 ||
        !muster_member_set_has(plan_members(t->frame), x->first.node))
        return 0;
    return 1 + (WEIGHT_UNIT >> 2 * p->depth) / x->runs / (1 + 8 * (uint64_t)x->tries);
}

/* beside: null, or a line whose run must have reached it too. Null if there is none. */
static struct muster_guide_line *draw_target(const struct muster_strategy_turn *t,
                                             const struct muster_guide_line *beside,
                                             struct muster_random *r)
{
    struct muster_guide *g = t->guide;
    struct muster_guide_line *chosen = NULL;
    uint64_t total = 0;
    for (struct muster_guide_line *x = g->line; x < g->line + g->line_count; x++)
        if ((!beside || x->is_reached_by[beside->run % MUSTER_GUIDE_PLANS]) &&
            draw_replaces(r, weight_of(t, x), &total))
            chosen = x;
    if (chosen)
        chosen->tries++;
    return chosen;
}

/* Stalls in code give some runtimes more threads, so the run may not repeat exactly. Its lines are
 * therefore armed on all replicas and all the time, unless `at_once` forbids that. */
bool plan_follow_rare_line(const struct muster_strategy_turn *t)
{
    struct muster_random r = generator_of(t);
    struct line_list list = {0};
    const struct muster_guide_line *line = one_in(&r, 2) ? draw_target(t, NULL, &r) : NULL;
    if (!line)
        return false;
    plan_inherit(t->plan, muster_guide_plan(t->guide, line->run), t->seed);
    t->plan->depth++;
    const struct aim a = aim_of(t->plan, t->frame, t->guide, &r);
    const uint32_t node = line->first.node;
    const bool is_narrow = plan_sets(a.f, "at_once");
    const muster_dur by = draw_stall(&a);
    const muster_time just_before = muster_time_since(line->first.at, MUSTER_MILLISECOND) /
                                    MUSTER_MICROSECOND * MUSTER_MICROSECOND;
    const struct plan_period period = {
        is_narrow ? just_before : muster_time_min(a.from, just_before), is_narrow ? by : a.span};
    (void)add_line(&list, line);
    for (uint32_t left = below(&r, HITS_MAX); left > 0; left--) {
        const struct muster_guide_line *other = draw_target(t, line, &r);
        if (!other || !add_line(&list, other))
            break;
    }
    if (!add_stalls(&a, is_narrow ? plan_only(node) : plan_replicas(a.f, node), &list, period, by))
        return false;
    if (one_in(&r, CRASH_ONE_IN))
        crash_at_stall(&a, node, period.from);
    return true;
}
