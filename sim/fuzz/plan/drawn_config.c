/* SPDX-License-Identifier: Apache-2.0 */
/* Draws the keys of the process's config that a scenario names in `fuzz: {config: …}`. */
#include "sim/fuzz/plan/plan_inside.h"

#include "sim/fuzz/avoidance.h"
#include "sim/scenario/config_choices.h"
#include "sim/scenario/group_changes.h"

#include <string.h>

#define ENDS_ONE_IN 8 /* each end of a range is drawn so often: bugs live there */
#define RANGE_PARTS 4 /* classes between the ends; few, so that each is soon known */
#define DRAWS_MAX   8 /* for one key, because all its values may be rejected */

/* Keep two significant digits, so that findings are easy to read. */
static uint64_t round_down(uint64_t value)
{
    uint64_t unit = 1;
    while (value / unit >= 100)
        unit *= 10;
    return value / unit * unit;
}

/* From 0 on, most orders of magnitude of a duration would be fractions of a millisecond. */
static uint64_t least_inside(const struct muster_fuzz_choice *c)
{
    return c->low > 0 ? c->low : c->high / 1000 + 1;
}

static uint64_t draw_choice(const struct muster_fuzz_choice *c, struct muster_random *r)
{
    if (c->node->kind == MUSTER_NODE_SEQUENCE)
        return muster_random_between(r, c->low, c->high);
    const uint64_t end = muster_random_below(r, ENDS_ONE_IN);
    if (end < 2 || c->low == c->high)
        return end == 0 ? c->low : c->high;
    const uint64_t value = draw_wide(r, least_inside(c), c->high);
    return c->is_duration && round_down(value) >= c->low ? round_down(value) : value;
}

/* The parts of a range have equally many orders of magnitude, as its draws do. */
static uint8_t class_of(const struct muster_fuzz_choice *c, uint64_t value)
{
    if (c->node->kind == MUSTER_NODE_SEQUENCE)
        return (uint8_t)(1 + value % MUSTER_SETTING_CLASSES);
    if (value == c->low || value == c->high)
        return value == c->low ? 1 : 2;
    const int first = __builtin_clzll(least_inside(c));
    const int octave = first - __builtin_clzll(muster_time_max(value, least_inside(c)));
    return (uint8_t)(3 + octave * RANGE_PARTS / (first - __builtin_clzll(c->high) + 1));
}

static uint64_t draw_setting(struct muster_plan *p, const struct muster_plan_frame *f, uint32_t key,
                             struct muster_random *r)
{
    for (uint32_t draws = 1;; draws++) {
        const uint64_t value = draw_choice(&f->bounds.choices[key], r);
        p->setting[key] = class_of(&f->bounds.choices[key], value);
        if (!f->avoidance || draws == DRAWS_MAX ||
            !muster_avoidance_rejects(f->avoidance, key, p->setting[key], r))
            return value;
    }
}

/* Replace the line `cluster: …` of the plan. It stays if the new one does not fit. */
static void replace_cluster(struct muster_plan *p, const struct muster_doc *cluster)
{
    static const char key[] = "cluster: ";
    char head[sizeof p->head];
    const char *line = p->head;
    while (*line && strncmp(line, key, sizeof key - 1) != 0)
        line += strcspn(line, "\n") + 1;
    assert(*line);
    struct muster_text t = muster_text_in(head, sizeof head);
    muster_text_add_bytes(&t, (struct muster_bytes){(const uint8_t *)p->head,
                                                    (size_t)(line - p->head)});
    muster_document_write_line(&t, "cluster", cluster);
    muster_text_add(&t, line + strcspn(line, "\n"));
    if (!muster_text_is_cut(&t))
        memcpy(p->head, head, t.length + 1);
}

/* The part of a mapping that has the keys of `shape`. */
static const struct muster_doc *part_like(const struct muster_doc *shape,
                                          const struct muster_doc *mapping, struct muster_memory *m)
{
    struct muster_doc *part = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    for (const struct muster_doc *one = shape->first; one; one = one->next) {
        const struct muster_doc *value = muster_doc_get(mapping, one->key);
        if (value && one->kind != MUSTER_NODE_MAPPING)
            muster_doc_append(part, one->key, value, m);
        else if (value && value->kind == MUSTER_NODE_MAPPING)
            muster_doc_append(part, one->key, part_like(one, value, m), m);
    }
    return part;
}

void plan_put_drawn(struct muster_text *t, const struct muster_scenario *s,
                    const struct muster_doc *cluster)
{
    struct muster_memory m = {0};
    const struct muster_routed_change varied =
        muster_change_route(muster_doc_get(s->root, "cluster"), s->fuzz.config, &m,
                            muster_memory_take(&m, sizeof(struct muster_diagnostics)));
    if (muster_doc_get(cluster, "config"))
        muster_document_write_line(t, "config", muster_doc_get(cluster, "config"));
    if (varied.groups) {
        muster_text_add(t, "\n");
        muster_document_write_line(t, "groups",
                                   part_like(varied.groups, muster_doc_get(cluster, "groups"), &m));
    }
    muster_memory_free(&m);
}

void plan_put_cluster(struct muster_text *t, const struct muster_doc *cluster, const char *drawn)
{
    struct muster_memory m = {0};
    struct muster_sources sources = {.sealed = true};
    struct muster_document doc = {0};
    const char *groups = drawn + strcspn(drawn, "\n");
    if (*groups) {
        struct muster_diagnostics *unheard = muster_memory_take(&m, sizeof *unheard);
        const struct muster_source *text =
            muster_source_add(&sources, "fuzz.config", groups, strlen(groups));
        (void)muster_document_parse(&doc, text, NULL, unheard);
        cluster = muster_change_groups(cluster, muster_doc_get(doc.root, "groups"), &m, unheard);
    }
    muster_text_add(t, "cluster: {");
    for (const struct muster_doc *child = cluster->first; child; child = child->next) {
        if (strcmp(child->key, "config") == 0)
            continue;
        muster_document_write_line(t, child->key, child);
        muster_text_add(t, ", ");
    }
    /* Text that was cut short stays, so that the input is reported as invalid. */
    const size_t size = doc.root ? (size_t)(groups - drawn) : strlen(drawn);
    muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)drawn, size});
    muster_text_add(t, "}");
    muster_document_free(&doc);
    muster_sources_free(&sources);
    muster_memory_free(&m);
}

/* The config decides which assumptions a plan drops, and which faults it must not have. */
static void follow_config(struct muster_plan *p, const struct muster_plan_frame *f,
                          const struct muster_scenario *sampled)
{
    const struct muster_fuzz_profile profile = plan_profile(sampled);
    const muster_fault_set was_allowed = p->allowed;
    p->assumptions |= p->dropped & sampled->assumptions & ~muster_scenario_breaks(sampled);
    p->dropped = profile.dropped;
    p->assumptions &= ~p->dropped | p->upheld;
    plan_limit_faults(p, f, &profile);
    const muster_fault_set banned = plan_excluded(&profile) | (was_allowed & ~p->allowed);
    for (uint32_t i = p->count; i-- > 0;)
        if (banned >> p->entry[i].fault & 1)
            plan_remove_entries(p, i, i + 1);
}

void draw_config(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r)
{
    struct muster_memory m = {0};
    uint64_t value[MUSTER_FUZZ_CHOICES_MAX];
    if (f->bounds.choice_count == 0)
        return;
    for (uint32_t i = 0; i < f->bounds.choice_count; i++)
        value[i] = draw_setting(p, f, i, r);
    const struct muster_doc *cluster = muster_cluster_chosen(&f->bounds, f->cluster, value, &m);
    if (p->scenario) {
        struct muster_text t = muster_text_in(p->head, sizeof p->head);
        plan_put_drawn(&t, p->scenario, cluster);
    } else {
        replace_cluster(p, cluster);
    }
    if (f->system->fuzz_profile)
        follow_config(p, f, muster_scenario_chosen(f->scenario, value, &m));
    muster_memory_free(&m);
}
