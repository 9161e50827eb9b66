/* SPDX-License-Identifier: Apache-2.0 */
/* Targets of actions and how they behave. */
#include "sim/scenario/load/scenario_inside.h"

#include <string.h>

static const char *const results[] = {"success", "fail", "hang", NULL};
static const char *const harmed[] = {"none", "subject", NULL};
static const char *const busy[] = {"never", "for_other_leaders", "always", NULL};
const char *const muster_action_fates[] = {"continues", "dies", "random", NULL};

#define TARGET_FIELDS                                                                              \
    FIELD("runs", TEXT,                                                                            \
          "required in `targets`: the action that it carries out; `default`: every other"),        \
        FIELD("result", WORD, "how its effects end", INTO(muster_target_config, result),           \
              .words = results),                                                                   \
        FIELD("takes", TIME, "how long an effect runs", .otherwise = "100ms"),                     \
        FIELD("heals", TEXT, "the node whose health a success repairs, or `subject`",              \
              .otherwise = "`none`"),                                                              \
        FIELD("recovers_in", RANGE,                                                                \
              "with `harms`: how long the harm outlasts an action; a range is sampled per node",   \
              .otherwise = "0s"),                                                                  \
        FIELD("fences", BOOLEAN, "rejects earlier epochs",                                         \
              INTO(muster_target_config, fences), .usual = true),                                  \
        FIELD("deduplicates", BOOLEAN, "runs each attempt only once",                              \
              INTO(muster_target_config, deduplicates), .usual = true),                            \
        FIELD("busy", WORD,                                                                        \
              "with `fences`: while it runs a leader's action, other leaders' actions and seals "  \
              "wait; `always`: its own too, as with `muster-fence`",                               \
              INTO(muster_target_config, busy), .words = busy,                                     \
              .otherwise = "`for_other_leaders` with `process: muster`, else `never`"),            \
        FIELD("on_crash", WORD, "what becomes of an action when the node that runs it crashes",    \
              INTO(muster_target_config, on_crash), .words = muster_action_fates,                  \
              .otherwise = "`action_on_crash`")

const struct muster_field muster_target_fields[] = {TARGET_FIELDS, {0}};

/* In a timeline `for` is of the entry. */
const struct muster_field muster_targets_fields[] = {
    TARGET_FIELDS,
    FIELD("harms", WORD, "whose `system` is FAILED while an action runs, as during a restart",
          INTO(muster_target_config, harms), .words = harmed),
    FIELD("sets", MAPPING, "what a success changes in its subject's health, as under `health`",
          .fields = muster_health_fields, .example = "{numbers: {writable: 1}}"),
    FIELD("for", TIME, "with `result: hang`: how long an effect hangs", .otherwise = "permanently"),
    {0},
};

static bool is_word(const char *text)
{
    size_t good = strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
    return good > 0 && good <= MUSTER_NAME_MAX && !text[good];
}

/* A node of that name takes precedence. */
static bool means_subject(const struct muster_scenario *s, const struct muster_doc *heals)
{
    for (uint32_t i = 0; i < s->members; i++)
        if (strcmp(s->names[i], "subject") == 0)
            return false;
    return heals->text && strcmp(heals->text, "subject") == 0;
}

void load_target(struct loader *l, const struct muster_doc *mapping, struct muster_target_config *t)
{
    const struct muster_doc *runs = muster_field_value(mapping, "runs"),
                            *heals = muster_field_value(mapping, "heals");
    if (runs && muster_doc_text(runs, t->runs, sizeof t->runs, l->d) == 0) {
        if (is_word(t->runs))
            check_action(l, runs, "default");
        else
            COMPLAIN(l, runs->mark, "'%s' is no name of an action", t->runs);
    }
    muster_fields_load(muster_targets_fields, mapping, t, l->d);
    const struct muster_doc *recovers_in = muster_field_value(mapping, "recovers_in");
    if (recovers_in && !t->harms)
        COMPLAIN(l, recovers_in->key_mark, "'recovers_in' needs 'harms: subject' under 'targets'");
    else if (recovers_in)
        (void)load_times(l, recovers_in, TIME_MAX, &t->recovers_in, &t->recovers_by);
    bool hangs = t->result == MUSTER_TARGET_HANG;
    if (hangs && muster_doc_get(mapping, "result"))
        t->takes = MUSTER_NEVER;
    const struct muster_doc *takes = muster_field_value(mapping, "takes");
    if (takes)
        muster_doc_duration(takes, 0, TIME_MAX, false, &t->takes, l->d);
    if (!hangs && t->takes == MUSTER_NEVER)
        t->takes = 100 * MUSTER_MILLISECOND;
    if (heals && heals->kind == MUSTER_NODE_SCALAR && strcmp(heals->text, "none") == 0)
        t->heals = MUSTER_ANY;
    else if (heals && means_subject(l->s, heals))
        t->heals = MUSTER_HEALS_SUBJECT;
    else if (heals && muster_doc_expect(heals, MUSTER_NODE_SCALAR, "a node such as n1", l->d) == 0)
        load_member(l, heals, heals->text, &t->heals);
}

/* `for` says how long a hanging effect hangs. */
static void load_hang(struct loader *l, const struct muster_doc *mapping,
                      struct muster_target_config *t)
{
    const struct muster_doc *lasts = muster_field_value(mapping, "for");
    if (!lasts)
        return;
    if (t->result != MUSTER_TARGET_HANG)
        COMPLAIN(l, lasts->key_mark,
                 "'for' belongs to 'result: hang'; how long an effect runs is 'takes'");
    else
        muster_doc_duration(lasts, 1, TIME_MAX, false, &t->takes, l->d);
}

static void load_sets(struct loader *l, const struct muster_doc *mapping,
                      struct muster_target_config *t)
{
    const struct muster_doc *sets = muster_field_value(mapping, "sets");
    if (!sets)
        return;
    const char **text = muster_memory_take(&l->memory, sizeof *text);
    t->sets = add_health_change(l, 0, true, MUSTER_ANY, sets, text);
    if (muster_field_value(sets, "at"))
        COMPLAIN(l, sets->mark, "'sets' takes no 'at': it applies when an action succeeds");
}

static bool is_name_free(struct loader *l, const struct muster_doc *one)
{
    struct muster_endpoint_ref endpoint;
    static const char *const taken[] = {"leader",   "followers", "all",
                                        "minority", "majority",  "any"};
    if (!is_word(one->key)) {
        COMPLAIN(l, one->key_mark,
                 "'%.40s' is no name of a target: 1 to 31 letters, digits and '_'", one->key);
        return false;
    }
    bool is_taken = find_endpoint(l, one->key, &endpoint);
    for (size_t i = 0; i < sizeof taken / sizeof taken[0]; i++)
        is_taken = is_taken || strcmp(taken[i], one->key) == 0;
    if (is_taken)
        COMPLAIN(l, one->key_mark, "'%s' means something else already; name the target otherwise",
                 one->key);
    return !is_taken;
}

static struct muster_target_config usual_target(const struct muster_scenario *s)
{
    struct muster_target_config t = {.takes = 100 * MUSTER_MILLISECOND, .heals = MUSTER_ANY};
    muster_fields_default(muster_target_fields, &t);
    t.busy = muster_system_of(s)->target_busy;
    t.on_crash = s->action_on_crash;
    return t;
}

void load_targets(struct loader *l, const struct muster_doc *root)
{
    static const struct muster_field_tables keys = {{muster_targets_fields}};
    const struct muster_doc *targets =
        muster_field_part(muster_scenario_fields, root, "targets", l->d);
    /* An action of musterd is a command, which may or may not have handed its work to another
     * machine. An action of a model is a request, which its sender's crash cannot stop. */
    if (!muster_field_value(root, "action_on_crash") &&
        muster_system_of(l->s) == muster_default_system)
        l->s->action_on_crash = MUSTER_ON_CRASH_RANDOM;
    for (const struct muster_doc *one = targets ? targets->first : NULL; one; one = one->next) {
        if (muster_doc_is_null(one))
            continue;
        if (l->s->target_count == MUSTER_TARGETS_MAX) {
            COMPLAIN(l, one->key_mark, "more than %d targets", MUSTER_TARGETS_MAX);
            return;
        }
        if (!is_name_free(l, one) ||
            muster_doc_expect(one, MUSTER_NODE_MAPPING, "a mapping such as {runs: safe_mode}",
                              l->d) != 0)
            continue;
        muster_fields_check(&keys, one, l->d);
        struct muster_target_config *t = &l->s->target[l->s->target_count];
        *t = usual_target(l->s);
        memcpy(t->name, one->key, strlen(one->key) + 1);
        if (!muster_field_value(one, "runs"))
            COMPLAIN(l, one->mark, "target '%s' needs 'runs', the action that it carries out",
                     t->name);
        load_target(l, one, t);
        load_hang(l, one, t);
        load_sets(l, one, t);
        for (uint32_t i = 0; i < l->s->target_count; i++) {
            if (strcmp(l->s->target[i].runs, t->runs) == 0 && t->runs[0])
                COMPLAIN(l, one->mark, "action '%s' is run by target '%s' already", t->runs,
                         l->s->target[i].name);
        }
        l->target_names[l->s->target_count++] = t->name;
    }
}

void complain_of_target(struct loader *l, const struct muster_doc *name)
{
    if (l->s->target_count > 0)
        complain_unknown(l, name, "target", l->target_names);
    else
        COMPLAIN(l, name->mark,
                 "unknown target '%.40s'; give the scenario targets: {NAME: {runs: ACTION}}",
                 name->text);
}
