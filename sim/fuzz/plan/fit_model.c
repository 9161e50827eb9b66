/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a plan within the fault model of its scenario, whichever strategy has made it.
 *
 * Roles and triggers are resolved only in the run, so `at_once` assumes the worst: a role is yet
 * another node, and a fault with a trigger may come anywhere in its window. */
#include "sim/fuzz/adaptive.h"
#include "sim/fuzz/plan/plan_inside.h"

#define RECOVERY_PACES 2 /* a node counts as faulty for this much longer */

struct victims {
    struct muster_member_set named;
    uint32_t roles;
};

/* ---- whom an entry hits ---- */

static void add_word(struct victims *v, const struct muster_plan_frame *f, const char *word)
{
    static const char *const one[] = {"leader", "follower", "any", "busiest", "standby", NULL};
    static const char *const many[] = {"all", "followers", "minority", "majority", NULL};
    v->roles += muster_word_is_one_of(word, one);
    for (uint32_t i = 0; i < f->members; i++)
        if (muster_word_is_one_of(word, many) || strcmp(word, f->names[i]) == 0)
            muster_member_set_add(&v->named, i);
}

static struct victims read_nodes(const struct muster_plan_frame *f, const struct muster_doc *who)
{
    struct victims v = {0};
    if (!who || who->text)
        add_word(&v, f, who ? who->text : "all");
    for (const struct muster_doc *one = muster_doc_child(who, 0); one; one = one->next)
        if (one->key || one->text)
            add_word(&v, f, one->key ? one->key : one->text);
    return v;
}

static uint32_t size_of(struct victims v)
{
    return muster_member_set_count(v.named) + v.roles;
}

static struct victims join(struct victims a, struct victims b)
{
    return (struct victims){muster_member_set_union(a.named, b.named), a.roles + b.roles};
}

/* All but the largest side, unless no other has nodes. */
static struct victims read_sides(const struct muster_plan_frame *f, const struct muster_doc *sides)
{
    struct victims largest = {0}, rest = {0};
    for (const struct muster_doc *side = sides->first; side; side = side->next) {
        const struct victims v = read_nodes(f, side);
        const bool is_larger = size_of(v) >= size_of(largest);
        rest = join(rest, is_larger ? largest : v);
        largest = is_larger ? v : largest;
    }
    return size_of(rest) > 0 ? rest : largest;
}

/* The first end. Names may have dashes, too. */
static struct victims read_link(const struct muster_plan_frame *f, const char *link)
{
    struct victims v = {0};
    for (const char *dash = strchr(link, '-'); dash; dash = strchr(dash + 1, '-'))
        add_word(&v, f, plan_format("%.*s", (int)(dash - link), link).text);
    return v;
}

static struct victims victims_of(const struct muster_plan_entry *e,
                                 const struct muster_plan_frame *f)
{
    const muster_fault_set harmless = ~faults_with(FAULT_HARMS);
    struct victims v = {0};
    if ((harmless >> e->fault & 1) || entry_says(e, "dns", "move"))
        return v;
    struct muster_memory m = {0};
    struct muster_doc *keys = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
    entry_append_keys(keys, e, &m);
    const struct muster_doc *verb = keys->first;
    if (strcmp(verb->key, "partition") == 0)
        v = read_sides(f, verb);
    else if (strcmp(verb->key, "link") == 0 && verb->text)
        v = read_link(f, verb->text);
    else if (strcmp(verb->key, "disk") == 0 || strcmp(verb->key, "dns") == 0)
        v = read_nodes(f, muster_doc_get(keys, "on"));
    else
        v = read_nodes(f, verb);
    muster_memory_free(&m);
    return v;
}

static bool are_too_many(const struct muster_plan_frame *f, struct victims v)
{
    struct muster_fault_quota q;
    for (uint32_t i = 0; muster_fault_quota_at(f->scenario, i, &q); i++)
        if (q.most < muster_member_set_count(q.nodes) &&
            muster_member_set_count(muster_member_set_common(v.named, q.nodes)) + v.roles > q.most)
            return true;
    return false;
}

/* ---- for how long ---- */

/* From the time or event of an entry until its victims have recovered. */
static muster_dur reach_of(const struct muster_plan *p, const struct muster_plan_entry *e)
{
    muster_dur lasts = e->lasts;
    if (lasts == 0 && (plan_fault_lasts(e->fault) || e->fault == MUSTER_FAULT_TWIN))
        lasts = p->duration;
    if (e->fault == MUSTER_FAULT_STOP && e->lasts == 0 && e + 1 < p->entry + p->count &&
        e[1].fault == MUSTER_FAULT_RESTART && e[1].when.at == e->when.at)
        lasts = e[1].when.then; /* an upgrade */
    return e->when.then + muster_time_since(e->count, 1) * e->every + lasts +
           RECOVERY_PACES * p->pace;
}

/* Stop waiting for a trigger in time for the next fault that could not coincide with it. */
static void narrow_window(struct muster_plan *p, const struct muster_plan_frame *f,
                          const struct victims *hit, uint32_t i)
{
    struct muster_plan_entry *e = &p->entry[i];
    for (uint32_t k = i + 1; k < p->count; k++) {
        const muster_time until = muster_time_since(p->entry[k].when.at, reach_of(p, e));
        if (until >= e->when.at + p->pace && are_too_many(f, join(hit[i], hit[k])))
            e->when.until = muster_time_min(e->when.until, until - until % MUSTER_MICROSECOND);
    }
}

/* Give a fault of all nodes to one of them. */
static void single_out(struct muster_plan_entry *e, const struct muster_plan *p,
                       const struct muster_plan_frame *f, struct muster_random *r)
{
    struct muster_plan_frame aimed = *f;
    struct muster_plan_entry single = *e;
    aimed.bounds.named = plan_only(draw_index(f, r));
    aimed.spares_members = true;
    if (entry_draw_what(&single, p, &aimed, r))
        e->keys = single.keys;
}

static void fit_quotas(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    struct victims hit[MUSTER_PLAN_ENTRIES_MAX] = {0};
    muster_time over[MUSTER_PLAN_ENTRIES_MAX] = {0}; /* 0: the entry is dropped */
    for (uint32_t i = 0; i < p->count; i++) {
        if (entry_names(&p->entry[i], "all") && are_too_many(f, victims_of(&p->entry[i], f)))
            single_out(&p->entry[i], p, f, r);
        hit[i] = victims_of(&p->entry[i], f);
    }
    for (uint32_t i = 0; i < p->count; i++) {
        const struct muster_plan_entry *e = &p->entry[i];
        struct victims all = hit[i];
        for (uint32_t k = 0; k < i; k++)
            all = over[k] > e->when.at ? join(all, hit[k]) : all;
        if (are_too_many(f, all))
            continue;
        if (e->when.event && !p->keeps_seed)
            narrow_window(p, f, hit, i);
        over[i] = (e->when.event ? e->when.until : e->when.at) + reach_of(p, e);
    }
    for (uint32_t i = p->count; i-- > 0;)
        if (over[i] == 0)
            plan_remove_entries(p, i, i + 1);
}

/* ---- kinds ---- */

/* False if the keys do not fit. */
static bool fit_crash(struct muster_plan_entry *e, uint32_t variants)
{
    if (!(variants & MUSTER_CRASH_NEW_ADDRESS))
        entry_remove(e, "address");
    if ((variants & MUSTER_CRASH_WAYS) != MUSTER_CRASH_WAYS)
        entry_remove(e, "disk");
    return (variants & MUSTER_CRASH_POWER_LOSS) || ENTRY_ADD(e, WORD("disk", "cached"));
}

bool plan_fit_model(struct muster_plan *p, const struct muster_plan_frame *f,
                    struct muster_random *r)
{
    const uint32_t before = p->count;
    if (!f->scenario)
        return false;
    if (plan_sets(f, "at_once"))
        fit_quotas(p, f, r);
    /* A plan can inherit such faults from a corpus that is older than the list. */
    const muster_fault_set without =
        muster_fault_list_of(muster_doc_get(f->scenario->root, "fuzz"), "without").kinds;
    for (uint32_t i = p->count; i-- > 0;) {
        struct muster_plan_entry *e = &p->entry[i];
        if ((without >> e->fault & 1) ||
            (e->fault == MUSTER_FAULT_CRASH && !fit_crash(e, f->crash_variants)))
            plan_remove_entries(p, i, i + 1);
    }
    return p->count < before;
}
