/* SPDX-License-Identifier: Apache-2.0 */
/* The section `fuzz:`: within what bounds `muster fuzz` may hurt a scenario. */
#include "sim/document/document_parts.h"
#include "sim/pattern_names.h"
#include "sim/scenario/config_choices.h"
#include "sim/scenario/fuzz_faults.h"
#include "sim/scenario/load/scenario_inside.h"

#include <string.h>

#define COUNT_MAX 40

const struct muster_field muster_fuzz_fields[] = {
    FIELD("often", TEXT,
          "faults to add and to favor: kinds such as `disk_full`, `store` for every `store_…`, or "
          "patterns such as `long_outage`",
          .form = MUSTER_FIELD_LIST),
    FIELD("without", TEXT,
          "faults that are never added, such as `power_loss` or `burst`; `others` stands for all "
          "that `often` does not list",
          .form = MUSTER_FIELD_LIST, .otherwise = "those that `muster fuzz --left-out` lists"),
    FIELD("nodes", TEXT,
          "which nodes or groups may be hit; any other keeps its state, but its connections to "
          "these still break",
          .form = MUSTER_FIELD_LIST, .otherwise = "all"),
    FIELD("proxied", TEXT,
          "programs, by node or group, whose HTTP requests may get the errors of `answer`",
          .form = MUSTER_FIELD_LIST, .example = "[n1]"),
    FIELD("at_once", NUMBER, "how many nodes may be faulty at once", .least = 1,
          .most = MUSTER_MEMBERS_MAX, .otherwise = "all"),
    FIELD("at_once", NUMBER, "the same, by group", .form = MUSTER_FIELD_BY_NAME,
          .example = "{etcd: 1}"),
    FIELD("count", TEXT,
          "how many entries are generated; musterd's built-in core gets more from fault patterns "
          "and mutations",
          .pattern = "[0-9]+( *[.][.] *[0-9]+)?", .otherwise = "1..24 before mutations",
          .example = "1..24"),
    FIELD("count", NUMBER, "the same, as one number", .least = 1, .most = COUNT_MAX),
    FIELD("length", RANGE, "how long most faults last; not a strict limit",
          .otherwise = "scaled to the system's timeouts; 1ms..20s for musterd"),
    FIELD("from", TIME, "earliest start of a fault", INTO(muster_fuzz_bounds, from),
          .otherwise = "0s, or near the end of `setup`; 2s for musterd"),
    FIELD("until", TIME,
          "latest end of a fault; one musterd node may stay down",
          INTO(muster_fuzz_bounds, until), .least = 1,
          .otherwise = "two thirds of `duration`; with `prepare`, 4s before its end; for musterd, "
                       "in time to check liveness, but at least half"),
    FIELD("surroundings", BOOLEAN,
          "network, clocks, disk and assumptions are sampled, too, except with `daemons`",
          INTO(muster_fuzz_bounds, surroundings)),
    FIELD("try_checks", BOOLEAN,
          "two runs after a search show whether programs' final checks and history can fail",
          .otherwise = "true"),
    FIELD("config", ANY,
          "keys of `cluster.config` that are sampled, each from a range or a list of values",
          .example = "{election: 100ms..1s, pre_vote: [true, false]}"),
    {0},
};

static void refuse_fault(struct loader *l, const struct muster_doc *word)
{
    const struct muster_fault_words faults = muster_fault_list_words(
        (struct muster_fault_list){MUSTER_FAULT_SET_ALL, MUSTER_CRASH_VARIANTS});
    const char *names[sizeof faults.at / sizeof *faults.at + MUSTER_PATTERNS_MAX] = {NULL};
    uint32_t count = 0;
    for (; faults.at[count]; count++)
        names[count] = faults.at[count];
    for (uint32_t i = 0; muster_pattern_name(i); i++)
        if (muster_fault_word_is_pattern(muster_pattern_name(i)))
            names[count++] = muster_pattern_name(i);
    complain_unknown(l, word, "fault", names);
}

static muster_fault_set load_faults(struct loader *l, const struct muster_doc *fuzz,
                                    const char *key)
{
    const struct muster_doc *list = muster_field_part(muster_fuzz_fields, fuzz, key, l->d);
    for (const struct muster_doc *one = muster_doc_child(list, 0); one; one = one->next) {
        if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "the name of a fault", l->d) != 0 ||
            (strcmp(key, "without") == 0 && strcmp(one->text, MUSTER_OTHER_FAULTS) == 0))
            continue;
        const struct muster_fault_list found = muster_fault_list_find(one->text, false);
        if (found.kinds == 0 && found.variants == 0 && !muster_fault_word_is_pattern(one->text))
            refuse_fault(l, one);
    }
    return muster_fault_list_of(fuzz, key).kinds;
}

static void check_often(struct loader *l, const struct muster_doc *fuzz, muster_fault_set without)
{
    for (const struct muster_doc *one = muster_doc_child(muster_doc_get(fuzz, "often"), 0);
         one && l->d->errors == 0; one = one->next) {
        if (!muster_fault_is_favored(fuzz, one->text))
            continue;
        const struct muster_fault_list found = muster_fault_list_find(one->text, false);
        if (muster_fault_word_is_pattern(one->text)
                ? muster_fault_list_has_pattern(fuzz, "without", one->text)
                : !(found.kinds & ~without) &&
                      !(found.variants & muster_crash_variants_allowed(fuzz)))
            COMPLAIN(l, one->mark, "'without' excludes '%s'; remove it from one list", one->text);
    }
}

static void load_kinds(struct loader *l, const struct muster_doc *fuzz)
{
    struct muster_fuzz_bounds *b = &l->s->fuzz;
    const muster_fault_set listed = load_faults(l, fuzz, "often");
    muster_fault_set without = load_faults(l, fuzz, "without");
    b->kinds = muster_faults_exclude_others(fuzz) ? listed : b->kinds | listed;
    b->often_kinds = muster_faults_favored(fuzz);
    const uint32_t wanted = muster_fault_list_of(fuzz, "often").variants;
    if ((wanted & MUSTER_CRASH_VARIANTS) && !(b->kinds & MUSTER_FAULT_SET(CRASH)))
        COMPLAIN(l, fuzz->mark,
                 "a node gets a 'new_address' after a crash; list 'crash' or 'kill', too");
    if (!(muster_crash_variants_allowed(fuzz) & MUSTER_CRASH_WAYS))
        without |= MUSTER_FAULT_SET(CRASH);
    check_often(l, fuzz, without);
    b->kinds &= ~without;
    b->often_kinds &= ~without;
}

static void check_at_once(struct loader *l, const struct muster_doc *fuzz)
{
    const struct muster_doc *all = muster_field_value(fuzz, "at_once");
    const char *groups[MUSTER_MEMBERS_MAX + 1] = {NULL};
    uint64_t most;
    if (!all)
        return;
    if (all->kind != MUSTER_NODE_MAPPING) {
        (void)muster_doc_integer(all, 1, MUSTER_MEMBERS_MAX, &most, l->d);
        return;
    }
    for (uint32_t i = 0; i < l->s->group_count; i++)
        groups[i] = l->s->groups[i].name;
    for (const struct muster_doc *one = all->first; one; one = one->next) {
        const struct muster_doc name = {.text = one->key, .mark = one->key_mark};
        if (!groups[0])
            COMPLAIN(l, name.mark, "the cluster has no groups; write a number, as in at_once: 1");
        else if (!muster_word_is_one_of(one->key, groups))
            complain_unknown(l, &name, "group", groups);
        (void)muster_doc_integer(one, 1, MUSTER_MEMBERS_MAX, &most, l->d);
    }
}

static void load_nodes(struct loader *l, const struct muster_doc *fuzz)
{
    const struct muster_doc *list = muster_field_part(muster_fuzz_fields, fuzz, "nodes", l->d);
    if (!list)
        return;
    l->s->fuzz.named = (struct muster_member_set){{0}};
    for (const struct muster_doc *one = list->first; one; one = one->next) {
        uint32_t index = 0;
        struct muster_selector group;
        if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "the name of a node", l->d) != 0)
            continue;
        if (find_selector(l, one->text, &group) && group.kind == MUSTER_SELECT_GROUP) {
            for (uint32_t i = 0; i < l->s->members; i++)
                if (muster_group_of(l->s, i) == group.index)
                    muster_member_set_add(&l->s->fuzz.named, i);
        } else if (load_member(l, one, one->text, &index)) {
            muster_member_set_add(&l->s->fuzz.named, index);
        }
    }
}

/* "A..B" or one value for both, by a reader of scalars. */
static void take_range(struct loader *l, const struct muster_doc *fuzz, const char *key,
                       bool durations, uint64_t *low, uint64_t *high)
{
    const struct muster_doc *node = muster_field_value(fuzz, key);
    if (!node || muster_doc_expect(node, MUSTER_NODE_SCALAR, "a range", l->d) != 0)
        return;
    struct muster_doc ends[2];
    (void)split_range(l, node, &ends[0], &ends[1]);
    uint64_t read[2] = {0, 0};
    for (uint32_t i = 0; i < 2; i++) {
        int error = durations ? muster_doc_duration(&ends[i], 1, TIME_MAX, false, &read[i], l->d)
                              : muster_doc_integer(&ends[i], 1, COUNT_MAX, &read[i], l->d);
        if (error)
            return;
    }
    if (read[0] > read[1])
        COMPLAIN(l, node->mark, "'%.60s' ends before it begins", node->text);
    *low = read[0];
    *high = read[1];
}

/* Faults need some time between `from` and `until`, within the scenario. */
static void check_span(struct loader *l, const struct muster_doc *fuzz)
{
    const struct muster_fuzz_bounds *b = &l->s->fuzz;
    const struct muster_doc *from = muster_field_value(fuzz, "from"),
                            *until = muster_field_value(fuzz, "until");
    if (b->until > l->s->duration)
        COMPLAIN(l, until->mark,
                 "'until' is after the end of the scenario; raise 'duration', or set an earlier "
                 "'fuzz: {until: ...}' in the file that sets the duration");
    else if (b->until > 0 && b->from >= b->until)
        COMPLAIN(l, from->mark, "'from' must be before 'until', which is %.40s", until->text);
    else if (l->s->duration > 0 && b->from >= l->s->duration)
        COMPLAIN(l, from->mark, "'from' must be before the end of the scenario");
}

static void check_proxied(struct loader *l, const struct muster_doc *fuzz)
{
    const struct muster_doc *list = muster_field_part(muster_fuzz_fields, fuzz, "proxied", l->d);
    struct muster_selection who = {0};
    if (!list || !list->first || !load_selection(l, list, false, &who))
        return;
    if (l->d->errors == 0 && !muster_host_of(l->s)->stall)
        muster_complain(l->d, MUSTER_SEVERITY_WARNING, list->key_mark,
                        "'proxied' has an effect only on programs in virtual time");
    for (uint32_t i = 0; i < who.count; i++)
        if (who.at[i].selector.kind != MUSTER_SELECT_MEMBER &&
            who.at[i].selector.kind != MUSTER_SELECT_GROUP)
            COMPLAIN(l, list->mark, "'proxied' lists nodes or groups by name");
}

void load_fuzz(struct loader *l, const struct muster_doc *root)
{
    struct muster_fuzz_bounds *b = &l->s->fuzz;
    uint64_t low = 1, high = 24;
    /* Not every config goes with every other one: only who says so has members restarted. */
    *b = (struct muster_fuzz_bounds){.kinds = MUSTER_FAULT_SET_ALL & ~MUSTER_FAULT_SET(RESTART),
                                     .named = muster_member_set_first(MUSTER_MEMBERS_MAX),
                                     .shortest = MUSTER_MILLISECOND,
                                     .longest = 20 * MUSTER_SECOND};
    if (l->s->process && muster_host_of(l->s)->configure)
        b->kinds = MUSTER_FAULT_SET_ALL;
    const struct muster_doc *fuzz = muster_field_part(muster_scenario_fields, root, "fuzz", l->d);
    if (fuzz) {
        muster_fields_load(muster_fuzz_fields, fuzz, b, l->d);
        bool unused;
        if (muster_field_value(fuzz, "try_checks"))
            (void)muster_doc_boolean(muster_field_value(fuzz, "try_checks"), &unused, l->d);
        load_kinds(l, fuzz);
        check_at_once(l, fuzz);
        load_nodes(l, fuzz);
        check_proxied(l, fuzz);
        load_config_choices(l, root, muster_field_value(fuzz, "config"));
        take_range(l, fuzz, "count", false, &low, &high);
        take_range(l, fuzz, "length", true, &b->shortest, &b->longest);
        check_span(l, fuzz);
    }
    b->low = (uint32_t)low;
    b->high = (uint32_t)high;
}
