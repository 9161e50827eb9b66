/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a plan as a scenario in YAML. */
#include "sim/fuzz/plan/plan_inside.h"
#include "sim/scenario/stored/finding_key.h"

/* ---- the sections of a scenario ---- */

bool plan_keeps_section(const struct muster_scenario *s, const struct muster_doc *section)
{
    /* A plan writes these itself or does not need them. `expect` may not hold under more faults. */
    static const char *const dropped[] = {"version", "name", "description", "seeds", "duration",
                                          "tags", "include", "env", "parameters", "timeline",
                                          "expect", "expect_failure", "fuzz", "lenient",
                                          "assumptions", "must_reach", "finding", "stretch", NULL};
    if (strcmp(section->key, "schedule") == 0 && s->luck_count == 0)
        return false; /* changes of luck belong to one seed */
    return !muster_word_is_one_of(section->key, dropped) && !muster_doc_is_null(section);
}

void plan_put_liveness(struct muster_text *t, const struct muster_scenario *s)
{
    const char *liveness = plan_profile(s).liveness;
    if (muster_doc_get(s->root, "eventually") || !liveness)
        return;
    muster_text_add(t, "eventually: [");
    muster_text_add(t, liveness);
    muster_text_add(t, "]\n");
}

static void put_shortened_load(struct muster_text *t, const struct muster_plan *p,
                               const struct muster_doc *load)
{
    struct muster_memory m = {0};
    const muster_time until = muster_stretch_undo(p->stretch, p->load_until);
    muster_document_write_line(
        t, load->key, muster_doc_with(load, "until", muster_doc_of_duration(until, &m), &m));
    muster_memory_free(&m);
}

/* With this key, the commands that set the system up wait for it to return from an early fault. */
static bool needs_prepare(const struct muster_plan *p)
{
    for (uint32_t i = 0; i < p->count && p->has_set_up_commands; i++)
        if (p->entry[i].early)
            return true;
    return false;
}

static void put_sections(struct muster_text *t, const struct muster_plan *p)
{
    static const char *const surroundings[] = {"network", "clocks", "disk", NULL};
    const struct muster_scenario *s = p->scenario;
    for (const struct muster_doc *node = s->root->first; node; node = node->next) {
        if (!plan_keeps_section(s, node) ||
            (s->fuzz.surroundings && muster_word_is_one_of(node->key, surroundings)))
            continue;
        if (p->head[0] && strcmp(node->key, "cluster") == 0)
            plan_put_cluster(t, node, p->head);
        else if (p->load_until > 0 && strcmp(node->key, "workload") == 0)
            put_shortened_load(t, p, node);
        else
            muster_document_write_line(t, node->key, node);
        muster_text_add(t, "\n");
    }
    if (needs_prepare(p))
        muster_text_add(t, "prepare: true\n");
    plan_put_liveness(t, s);
}

/* ---- plans ---- */

static void put_time(struct muster_text *t, const char *before, muster_dur d)
{
    muster_text_add(t, before);
    muster_text_add_duration(t, d);
}

bool muster_plan_can_wait_for(const struct muster_plan *p, uint16_t kind)
{
    for (uint32_t i = 0; NOTE(CUSTOM) + i <= kind; i++)
        if (!p->notes[i])
            return false;
    return muster_event_type(kind) != NULL;
}

static const char *event_name(const struct muster_plan *p, uint16_t kind)
{
    const uint16_t custom = NOTE(CUSTOM);
    return kind < custom ? muster_event_type(kind)->name : p->notes[kind - custom];
}

/* The text of an entry is part of a run's hash, so the order of these keys is fixed. */
static const struct muster_doc *entry_doc(const struct muster_plan *p,
                                          const struct muster_plan_entry *e,
                                          struct muster_memory *m)
{
    static const char *const filters[] = {"path", "stack", "port", "calls", "nth", NULL};
    struct muster_doc *trigger = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    const char *event = e->when.event ? event_name(p, e->when.event) : NULL;
    const char *own = e->own ? entry_subject(e) : NULL;
    if (event && e->when.at == 0)
        muster_doc_append(trigger, "after", muster_doc_of_duration(0, m), m);
    muster_trigger_append(trigger, &e->when, event,
                          e->when.of ? p->scenario->names[e->when.of - 1] : own, m);
    struct muster_doc *doc = muster_doc_without(trigger, filters, m);
    if (e->lasts > 0)
        muster_doc_append(doc, "for", muster_doc_of_duration(e->lasts, m), m);
    if (e->count > 1) {
        muster_doc_append(doc, "every", muster_doc_of_duration(e->every, m), m);
        muster_doc_append(doc, "count", muster_doc_of_number(e->count, m), m);
    }
    entry_append_keys(doc, e, m);
    for (const struct muster_doc *node = trigger->first; node; node = node->next)
        if (muster_word_is_one_of(node->key, filters))
            muster_doc_append(doc, node->key, node, m);
    return doc;
}

static void put_entry(struct muster_text *t, const struct muster_plan *p,
                      const struct muster_plan_entry *e)
{
    struct muster_memory m = {0};
    muster_text_add(t, "  - ");
    muster_document_write_line(t, NULL, e->given ? e->given : entry_doc(p, e, &m));
    muster_text_add(t, "\n");
    muster_memory_free(&m);
}

static void put_line(struct muster_text *t, const char *line)
{
    if (line[0] == 0)
        return;
    muster_text_add(t, line);
    muster_text_add(t, "\n");
}

static void put_assumptions(struct muster_text *t, const struct muster_plan *p)
{
#define X(id, name, what) name,
    static const char *const names[] = {MUSTER_ASSUMPTIONS(X) NULL};
#undef X
    const char *before = "assumptions: {";
    for (uint32_t i = 0; names[i]; i++) {
        bool holds = p->assumptions >> i & 1;
        if (holds && !(p->upheld >> i & 1))
            continue;
        muster_text_add(t, before);
        muster_text_add(t, names[i]);
        muster_text_add(t, holds ? ": true" : ": false");
        before = ", ";
    }
    if (before[0] == ',')
        muster_text_add(t, "}\n");
}

static void put_changes(struct muster_text *t, const struct muster_plan *p)
{
    for (uint32_t i = 0; i < p->change_count; i++) {
        put_time(t, i == 0 ? "schedule:\n  - {at: " : "  - {at: ", p->change[i].at);
        muster_text_add(t, ", seed: ");
        muster_text_add_u64(t, p->change[i].seed);
        muster_text_add(t, p->change[i].is_start_up ? ", startup: true}\n" : "}\n");
    }
}

bool plan_is_tail(const struct muster_plan *p, const struct muster_plan_entry *e)
{
    const bool restarts = entry_says(e, "restart", "all") || entry_says(e, "store", "restart");
    return e->when.at == p->calm &&
           ((restarts && !entry_has_options(e)) || plan_crash_is_for_good(e));
}

/* Crash the member again that stays down for good, after all others were restarted. */
static void put_crash_for_good(struct muster_text *t, const struct muster_plan *p)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (plan_crash_is_for_good(&p->entry[i])) {
            struct muster_plan_entry e = {.when.at = p->calm, .keys = p->entry[i].keys};
            put_entry(t, p, &e);
            return;
        }
}

/* End the faults: restart all members that are still down, except one that stays down for good. */
static void put_tail(struct muster_text *t, const struct muster_plan *p)
{
    muster_fault_set had = 0;
    bool holds_crash = false;
    for (uint32_t i = 0; i < p->count; i++)
        holds_crash |= p->entry[i].fault == MUSTER_FAULT_CRASH && plan_is_held(&p->entry[i]);
    /* A restart of all would end that one, and faults with `for` do without it. */
    for (const struct muster_plan_entry *one = p->entry; one < p->entry + p->count; one++)
        if (!holds_crash || !(TAKES_DOWN >> one->fault & 1) || !(one->lasts || plan_is_held(one)))
            had |= muster_fault_only(one->fault);
    struct muster_plan_entry e = {.when.at = p->calm};
    ENTRY_SET(&e, WORD("restart", "all"));
    if (had & TAKES_DOWN)
        put_entry(t, p, &e);
    put_crash_for_good(t, p);
    e.when.event = NOTE(STOPPED); /* for members that are still shutting down */
    e.when.whenever = true;
    e.when.then = 10 * MUSTER_MILLISECOND;
    e.when.until = p->duration;
    if (had & FAULT(STOP))
        put_entry(t, p, &e);
    e = (struct muster_plan_entry){.when.at = p->calm};
    ENTRY_SET(&e, WORD("store", "restart"));
    const muster_fault_set promoted = FAULT(STORE_FAILOVER) | FAULT(STORE_DEMOTE);
    if ((had & FAULT(STORE_CRASH)) && (had & promoted))
        put_entry(t, p, &e);
}

static void put_clocks(struct muster_text *t, const struct muster_plan *p)
{
    const char *rest = p->clocks;
    if (p->date) {
        rest = rest[0] ? rest + strlen("clocks: {") : "}";
        muster_text_add(t, "clocks: {");
        muster_document_write_line(t, "date", p->date);
        muster_text_add(t, rest[0] == '}' ? "" : ", ");
    }
    put_line(t, rest);
}

static void put_name(struct muster_text *t, const struct muster_plan *p)
{
    char name[PLAN_NAME_KEPT + sizeof "-18446744073709551615"];
    struct muster_text n = muster_text_in(name, sizeof name);
    muster_text_add_bytes(
        &n, (struct muster_bytes){(const uint8_t *)p->name, strnlen(p->name, PLAN_NAME_KEPT)});
    muster_text_add_number(&n, "-", p->seed);
    muster_text_add(t, "\n");
    muster_document_write_line(t, "name", &(struct muster_doc){.text = name});
}

/* Returns the length, even if the text is cut. */
static size_t write_into(const struct muster_plan *p, char *text, size_t size)
{
    struct muster_text t = muster_text_in(text, size);
    muster_text_add(&t, "version: 2");
    put_name(&t, p);
    muster_text_add(&t, "\nseeds: ");
    muster_text_add_u64(&t, muster_plan_first_seed(p));
    muster_text_add(&t, "\n");
    if (p->hidden.from > 0)
        muster_finding_write_hidden(&t, p->hidden.property, p->hidden.from);
    put_time(&t, "duration: ", muster_stretch_undo(p->stretch, p->duration));
    if (p->stretch.by > 0) {
        put_time(&t, "\nstretch: {at: ", p->stretch.at);
        put_time(&t, ", by: ", p->stretch.by);
        muster_text_add(&t, "}");
    }
    put_time(&t, "\nlenient: true\nfuzz: {until: ", muster_stretch_undo(p->stretch, p->calm));
    muster_text_add(&t, "}\n");
    put_assumptions(&t, p);
    if (p->scenario)
        put_sections(&t, p);
    else
        muster_text_add(&t, p->head);
    put_line(&t, p->network);
    put_clocks(&t, p);
    put_line(&t, p->disk);
    put_changes(&t, p);
    if (plan_size(p) > 0)
        muster_text_add(&t, "timeline:\n");
    for (uint32_t i = 0; i < plan_size(p); i++)
        put_entry(&t, p, plan_at(p, i));
    /* The faults of a generated stretch end by themselves, and a tail would fix its length. */
    if (p->stretch.by == 0 || p->stretch.at >= p->calm ||
        muster_stretch_of(p->scenario->root).by > 0)
        put_tail(&t, p);
    return t.length;
}

size_t plan_text_length(const struct muster_plan *p)
{
    return write_into(p, NULL, 0);
}

size_t muster_plan_write(const struct muster_plan *p, char text[MUSTER_PLAN_TEXT_MAX])
{
    const size_t length = write_into(p, text, MUSTER_PLAN_TEXT_MAX);
    assert(length < MUSTER_PLAN_TEXT_MAX);
    return length;
}
