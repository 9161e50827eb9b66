/* SPDX-License-Identifier: Apache-2.0 */
/* The section `fuzz:`: within what bounds `muster fuzz` may hurt a scenario. */
#include "sim/scenario/config_choices.h"
#include "sim/scenario/scenario_inside.h"

#include <string.h>

#define COUNT_MAX 40

const struct muster_field muster_fuzz_fields[] = {
    FIELD("faults", TEXT,
          "kinds of faults that may be added: `crash`, or `store` for every "
          "`store_…`",
          .form = MUSTER_FIELD_LIST, .otherwise =
              "all; `restart` only for unmodified programs in version 2"),
    FIELD("often", TEXT,
          "fault kinds that any plan may use; with `surroundings`, also musterd's fault patterns",
          .form = MUSTER_FIELD_LIST),
    FIELD("nodes", TEXT, "which nodes may be hit", .form = MUSTER_FIELD_LIST, .otherwise = "all"),
    FIELD("count", TEXT, "how many entries are generated", .pattern = "[0-9]+( *[.][.] *[0-9]+)?",
          .otherwise = "1..24", .example = "1..24"),
    FIELD("count", NUMBER, "the same, when it is one number", .least = 1, .most = COUNT_MAX),
    FIELD("length", RANGE, "how long a fault lasts",
          .otherwise = "scaled to the system's timeouts; 1ms..20s for musterd"),
    FIELD("from", TIME, "earliest start of a fault", INTO(muster_fuzz_bounds, from),
          .otherwise = "0s; 2s for musterd"),
    FIELD("until", TIME, "latest end of a fault", INTO(muster_fuzz_bounds, until), .least = 1,
          .otherwise = "as late as liveness can still be checked"),
    FIELD("surroundings", BOOLEAN, "network, clocks, disk and assumptions are sampled, too",
          INTO(muster_fuzz_bounds, surroundings)),
    FIELD("config", ANY,
          "keys of `cluster.config` that are sampled, each from a range or a list of values",
          .example = "{election: 100ms..1s, pre_vote: [true, false]}"),
    {0},
};

/* A fault by its name, else all that begin with a word and '_': `store` is every store_…. */
static muster_fault_set find_faults(const char *word)
{
    muster_fault_set found = 0;
    size_t size = strlen(word);
    for (uint32_t i = 1; i < MUSTER_FAULT_COUNT; i++) {
        const char *name = muster_fault_names[i];
        if (strcmp(name, word) == 0)
            return muster_fault_only(i);
        if (strncmp(name, word, size) == 0 && name[size] == '_')
            found |= muster_fault_only(i);
    }
    return found;
}

static void load_faults(struct loader *l, const struct muster_doc *fuzz, const char *key,
                        muster_fault_set *ret_faults)
{
    const struct muster_doc *list = muster_field_part(muster_fuzz_fields, fuzz, key, l->d);
    if (!list)
        return;
    *ret_faults = 0;
    for (const struct muster_doc *one = list->first; one; one = one->next) {
        if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "the name of a fault", l->d) != 0)
            continue;
        muster_fault_set found = find_faults(one->text);
        if (found == 0)
            complain_unknown(l, one, "fault", muster_fault_names + 1);
        *ret_faults |= found;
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
        if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "the name of a node", l->d) == 0 &&
            load_member(l, one, one->text, &index))
            muster_member_set_add(&l->s->fuzz.named, index);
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

void load_fuzz(struct loader *l, const struct muster_doc *root)
{
    struct muster_fuzz_bounds *b = &l->s->fuzz;
    uint64_t low = 1, high = 24;
    /* Not every config goes with every other one: only who says so has members restarted. */
    *b = (struct muster_fuzz_bounds){.kinds = MUSTER_FAULT_SET_ALL & ~MUSTER_FAULT_SET(RESTART),
                                     .named = muster_member_set_first(MUSTER_MEMBERS_MAX),
                                     .shortest = MUSTER_MILLISECOND,
                                     .longest = 20 * MUSTER_SECOND};
    if (l->s->version >= 2 && l->s->process && muster_host_of(l->s)->configure)
        b->kinds = MUSTER_FAULT_SET_ALL;
    const struct muster_doc *fuzz = muster_field_part(muster_scenario_fields, root, "fuzz", l->d);
    if (fuzz) {
        muster_fields_load(muster_fuzz_fields, fuzz, b, l->d);
        load_faults(l, fuzz, "faults", &b->kinds);
        load_faults(l, fuzz, "often", &b->often_kinds);
        b->kinds |= b->often_kinds;
        load_nodes(l, fuzz);
        load_config_choices(l, root, muster_field_value(fuzz, "config"));
        take_range(l, fuzz, "count", false, &low, &high);
        take_range(l, fuzz, "length", true, &b->shortest, &b->longest);
        check_span(l, fuzz);
    }
    b->low = (uint32_t)low;
    b->high = (uint32_t)high;
}
