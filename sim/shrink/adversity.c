/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which changes to a timeline only take adversity away.
 *
 * The shrinker sees only the buggy program. A check that is moved, or a fault that no longer ends,
 * often fails with the same message as the bug, so no run can tell that such a step was wrong.
 *
 * So a fault is removed together with the entry that heals it, and that entry neither goes nor
 * moves while the fault remains. The user's commands stay, and so does the timeline that the user
 * gave to `muster fuzz`. Real programs keep all their nodes. */
#include "sim/shrink/search_inside.h"

#include "sim/scenario/stored/finding_key.h"
#include "sim/system.h"

#include <string.h>

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

static const char *text_of(const struct muster_doc *item, const char *key)
{
    const struct muster_doc *node = muster_doc_get(item, key);
    return node && node->kind == MUSTER_NODE_SCALAR ? node->text : NULL;
}

static bool has_any(const struct muster_doc *item, const char *const *keys)
{
    while (*keys && !muster_doc_get(item, *keys))
        keys++;
    return *keys;
}

static const struct muster_doc *first_item(const struct search *s)
{
    return muster_doc_child(shrink_timeline(s), 0);
}

/* ---- kinds of items ---- */

/* A command may be a check, or the work that a check looks for. Only the fuzzer's are faults: they
 * name one of `cluster.commands`, and may fail. */
static bool is_command(const struct muster_doc *item)
{
    return muster_doc_get(item, "exec") &&
           !(text_of(item, "run") &&
             muster_word_is_one_of(text_of(item, "may_fail"), WORDS("true")));
}

/* It gives a model something to do. */
static bool is_input(const struct muster_doc *item)
{
    return has_any(item, WORDS("command", "work", "trigger"));
}

static bool is_kept(const struct search *s, const struct muster_doc *item)
{
    return muster_entry_is_among(item, s->bounds.own_entries) || is_command(item) ||
           (is_input(item) && s->goal.code != MUSTER_RUN_SAFETY);
}

/* ---- faults that another item ends ---- */

struct pattern {
    const char *verb;
    const char *const *values; /* null: any */
};

static const struct remedy {
    struct pattern fault, healer;
    bool is_complete; /* the healer ends the fault whatever their other keys are */
} remedies[] = {
    {{"crash", NULL}, {"restart", NULL}, true},
    {{"stop", NULL}, {"restart", NULL}, true},
    {{"pause", NULL}, {"resume", NULL}, true},
    {{"pause", NULL}, {"crash", NULL}, false},
    {{"partition", NULL}, {"heal", NULL}, true},
    {{"store", WORDS("crash")}, {"store", WORDS("restart", "failover", "restore")}, false},
    {{"store", WORDS("answer")}, {"store", WORDS("restart", "failover")}, false},
    {{"store", WORDS("failover")}, {"store", WORDS("rejoin", "restart")}, false},
    {{"store", WORDS("flushall", "evict")}, {"store", WORDS("restore")}, false},
    {{"disk", WORDS("full", "error", "slow", "read_only")}, {"disk", WORDS("good")}, false},
    {{"disk", WORDS("lost", "rot")}, {"disk", WORDS("restore")}, false},
    /* These have no verb of their own for the way back. */
    {{"link", NULL}, {"link", NULL}, false},
    {{"slow", NULL}, {"slow", NULL}, false},
    {{"clock", NULL}, {"clock", NULL}, false},
    {{"target", NULL}, {"target", NULL}, false},
    {{"health", NULL}, {"health", NULL}, false},
    {{"dns", WORDS("move")}, {"dns", WORDS("move")}, false},
};

static bool matches(const struct muster_doc *item, struct pattern p)
{
    return muster_doc_get(item, p.verb) &&
           (!p.values || muster_word_is_one_of(text_of(item, p.verb), p.values));
}

static bool is_node(const struct search *s, const char *word)
{
    for (uint32_t i = 0; word && i < s->outcome.members; i++)
        if (strcmp(s->outcome.name[i], word) == 0)
            return true;
    return false;
}

static bool fires_once_at(const struct muster_doc *item, muster_time *ret_at)
{
    return !muster_doc_get(item, "every") &&
           shrink_read_duration(muster_doc_get(item, "at"), ret_at);
}

/* Whether an earlier healer of the same nodes has certainly ended the fault. */
static bool is_healed_before(const struct search *s, const struct muster_doc *fault,
                             const struct muster_doc *healer, const struct remedy *r)
{
    const char *whom = text_of(healer, r->healer.verb);
    muster_time start, at;
    if (!r->is_complete || !whom || !fires_once_at(fault, &start))
        return false;
    for (const struct muster_doc *one = first_item(s); one; one = one->next)
        if (muster_word_is_one_of(text_of(one, r->healer.verb), WORDS(whom)) &&
            fires_once_at(one, &at) && at > start && at < shrink_start_of(healer))
            return true;
    return false;
}

static bool steps_wall_clock(const struct muster_doc *item)
{
    return muster_word_is_one_of(text_of(item, "which"), WORDS("wall"));
}

/* Only a step of the same clock in the other direction can undo a step. */
static bool leaves_step(const struct muster_doc *item, const struct muster_doc *fault)
{
    const char *step = text_of(item, "step"), *earlier = text_of(fault, "step");
    return step && earlier && !muster_doc_get(item, "drift") &&
           ((step[0] == '-') == (earlier[0] == '-') ||
            steps_wall_clock(item) != steps_wall_clock(fault));
}

static bool sets_only(const struct muster_doc *member, const char *key)
{
    return member->children == 1 && muster_doc_get(member, key);
}

/* Health improves only by a change of the same part of the same member, other than a failure. */
static bool leaves_health(const struct search *s, const struct muster_doc *item,
                          const struct muster_doc *fault)
{
    const struct muster_doc *changed = muster_doc_child(muster_doc_get(item, "health"), 0);
    const struct muster_doc *hit = muster_doc_child(muster_doc_get(fault, "health"), 0);
    if (!changed || !hit || changed->next || hit->next)
        return false;
    return (is_node(s, changed->key) && is_node(s, hit->key) &&
            strcmp(changed->key, hit->key) != 0) ||
           (sets_only(changed, "numbers") && !muster_doc_get(hit, "numbers")) ||
           (sets_only(hit, "numbers") && !muster_doc_get(changed, "numbers")) ||
           (sets_only(changed, "system") &&
            muster_word_is_one_of(text_of(changed, "system"), WORDS("FAILED", "UNKNOWN")));
}

/* Whether `healer` may end `fault`, with any seed. In doubt it does. */
static bool may_heal(const struct search *s, const struct muster_doc *healer,
                     const struct muster_doc *fault)
{
    muster_time at;
    const muster_dur lasts = shrink_duration_of(fault, "for");
    /* With `for`, a fault needs a healer only if that cuts it short. */
    if (healer == fault || leaves_step(healer, fault) || leaves_health(s, healer, fault) ||
        (lasts > 0 && shrink_start_of(healer) >= shrink_start_of(fault) + lasts))
        return false;
    for (const struct remedy *r = remedies; r < remedies + sizeof remedies / sizeof *r; r++) {
        if (!matches(fault, r->fault) || !matches(healer, r->healer) ||
            (!r->is_complete && lasts > 0))
            continue;
        const char *hit = text_of(fault, r->fault.verb), *healed = text_of(healer, r->healer.verb);
        return !(is_node(s, hit) && is_node(s, healed) && strcmp(hit, healed) != 0) &&
               !(fires_once_at(healer, &at) && at < shrink_start_of(fault)) &&
               !is_healed_before(s, fault, healer, r);
    }
    return false;
}

static bool mentions(const struct muster_doc *node, const char *word)
{
    bool found = node->kind == MUSTER_NODE_SCALAR && strcmp(node->text, word) == 0;
    for (const struct muster_doc *child = node->first; child && !found; child = child->next)
        found = mentions(child, word);
    return found;
}

static bool is_backup_for(const struct muster_doc *item, const struct muster_doc *other)
{
    const char *verb = muster_doc_get(item, "store") ? "store" : "disk";
    return matches(item, (struct pattern){verb, WORDS("dump")}) &&
           matches(other, (struct pattern){verb, WORDS("restore")});
}

/* Whether an item that is not gone depends on this one. gone: null if none is. */
static bool is_needed(const struct search *s, const struct muster_doc *item, const bool *gone)
{
    const char *name = text_of(item, "as");
    uint32_t i = 0;
    for (const struct muster_doc *one = first_item(s); one; one = one->next, i++)
        if (!(gone && gone[i]) && (may_heal(s, item, one) || is_backup_for(item, one) ||
                                   (name && is_kept(s, one) && mentions(one, name))))
            return true;
    return false;
}

static bool only_heals(const struct muster_doc *item)
{
    return has_any(item, WORDS("restart", "resume", "heal")) ||
           matches(item, (struct pattern){"store", WORDS("restart", "rejoin")}) ||
           matches(item, (struct pattern){"disk", WORDS("good")});
}

void shrink_mark_with_healed(const struct search *s, uint32_t index, bool *gone)
{
    const struct muster_doc *item = muster_doc_child(shrink_timeline(s), index);
    uint32_t i = 0;
    gone[index] = true;
    for (const struct muster_doc *one = first_item(s); one && !s->goal.is_free; one = one->next) {
        if (!gone[i] && may_heal(s, item, one))
            shrink_mark_with_healed(s, i, gone);
        i++;
    }
}

uint32_t shrink_settle_removal(const struct search *s, bool *gone)
{
    uint32_t i = 0, count = 0;
    const struct muster_doc *first = s->goal.is_free ? NULL : first_item(s);
    for (const struct muster_doc *one = first; one; one = one->next, i++)
        gone[i] = !is_kept(s, one) && (gone[i] || (only_heals(one) && is_needed(s, one, NULL)));
    for (bool has_changed = true; has_changed;) {
        has_changed = false;
        i = 0;
        for (const struct muster_doc *one = first; one; one = one->next, i++) {
            if (gone[i] && is_needed(s, one, gone)) {
                gone[i] = false;
                has_changed = true;
            }
        }
    }
    for (i = 0; i < shrink_items(s); i++)
        count += gone[i];
    return count;
}

/* ---- changes to one fault ---- */

bool shrink_may_edit(const struct search *s, const struct muster_doc *item)
{
    if (s->goal.is_free)
        return true;
    for (const struct muster_doc *one = first_item(s); one; one = one->next)
        if (may_heal(s, one, item))
            return false;
    return !is_kept(s, item) && !only_heals(item) && !is_needed(s, item, NULL);
}

/* Most keys narrow a fault: without `for`, `on`, `files` or `until` it would be harsher. */
bool shrink_is_milder_without(const struct muster_doc *key, const struct muster_doc *element)
{
    if (element)
        return key->kind == MUSTER_NODE_SEQUENCE && key->children > 1 &&
               muster_word_is_one_of(key->key, WORDS("crash", "stop", "pause", "slow", "stall",
                                                     "reset", "clock", "on"));
    if (strcmp(key->key, "disk") == 0)
        return muster_word_is_one_of(key->text, WORDS("torn", "lost"));
    return muster_word_is_one_of(key->key,
                                 WORDS("as", "address", "keeps", "loss", "duplicate",
                                       "reorder", "tail", "bandwidth", "step", "drift"));
}

/* A fault stays behind the start and end of each earlier item, so that no new overlap arises, and
 * within its second, so that the system has about as long to recover from them. */
muster_time shrink_earliest(const struct search *s, const struct muster_doc *item, muster_time at)
{
    muster_time earliest = muster_time_max(s->bounds.from, at - at % MUSTER_SECOND);
    uint32_t i = 0;
    for (const struct muster_doc *one = first_item(s); one; one = one->next, i++) {
        const muster_time start =
            i < MUSTER_SHRINK_ITEMS_MAX ? s->outcome.item[i].at : shrink_start_of(one);
        if (one == item || start > at)
            continue;
        const muster_time end = start + shrink_duration_of(one, "for");
        earliest = muster_time_max(earliest, (end <= at ? end : start) + 1);
    }
    return earliest;
}

/* ---- the whole scenario ---- */

/* A program's config may list its peers. Fewer nodes also tolerate fewer faults, and may be too few
 * to make progress. Two leaders, however, are wrong in any cluster that keeps its disks. */
bool shrink_may_remove_nodes(const struct search *s)
{
    if (s->goal.is_free)
        return true;
    if (s->goal.code != MUSTER_RUN_SAFETY || s->bounds.own_entries ||
        shrink_runs_programs(muster_doc_get(s->best.root, "cluster")))
        return false;
    const struct muster_doc *configs =
        muster_doc_get(muster_doc_get(s->best.root, "cluster"), "configs");
    for (const struct muster_doc *one = muster_doc_child(configs, 0); one; one = one->next)
        if (muster_doc_get(one, "nodes")) /* renaming would give the role to another node */
            return false;
    const bool holds_at_any_size = s->outcome.traits & MUSTER_HOLDS_WITH_FEWER_NODES;
    for (const struct muster_doc *one = first_item(s); one; one = one->next)
        if (holds_at_any_size ? has_any(one, WORDS("disk"))
                              : !is_input(one) && !muster_doc_get(one, "store"))
            return false;
    return true;
}

bool shrink_names_at_event(const struct search *s)
{
    for (const struct muster_doc *one = first_item(s); one; one = one->next)
        if (text_of(one, "as") && shrink_waits(one) && !is_kept(s, one) &&
            !muster_doc_get(one, "name"))
            return true;
    return false;
}

/* Without `until`, faults end as in the fuzzer, unless a check may count on the time after them. */
static muster_time default_until(const struct search *s)
{
    for (const struct muster_doc *one = first_item(s); one; one = one->next)
        if (is_command(one))
            return 0;
    if (s->goal.code != MUSTER_RUN_SAFETY || muster_doc_get(s->best.root, "expect"))
        return 0;
    return shrink_duration_of(s->best.root, "duration") / 3 * 2;
}

static bool is_part_of_config_change(const struct search *s, const struct muster_doc *item)
{
    for (const struct muster_doc *one = first_item(s); one; one = one->next)
        if (muster_doc_get(one, "restart") && muster_doc_get(one, "config") &&
            (one == item || (may_heal(s, one, item) && !muster_doc_get(item, "when"))))
            return true;
    return false;
}

/* A restart with another config gives a member of musterd a role, such as that of a witness, on
 * which the user's checks may rely. */
static const struct muster_doc *own_entries(const struct search *s, struct muster_memory *m)
{
    const struct muster_doc *listed = muster_finding_own_entries(s->best.root, m);
    const char *process = text_of(muster_doc_get(s->best.root, "cluster"), "process");
    if (listed || (process && muster_system_named(process) != muster_default_system))
        return listed;
    struct muster_doc *changes = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (const struct muster_doc *one = first_item(s); one; one = one->next)
        if (is_part_of_config_change(s, one))
            muster_doc_append(changes, NULL, muster_doc_copy(one, NULL, 0, m), m);
    return changes->first ? changes : NULL;
}

struct shrink_bounds shrink_bounds_of(const struct search *s, struct muster_memory *m)
{
    const struct muster_doc *fuzz = muster_doc_get(s->best.root, "fuzz");
    const muster_time until = shrink_duration_of(fuzz, "until");
    return (struct shrink_bounds){
        .from = shrink_duration_of(fuzz, "from"),
        .until = until > 0 ? until : default_until(s),
        .shortest = shrink_duration_of(fuzz, "length"),
        .spares_nodes = muster_doc_get(fuzz, "nodes"),
        .has_sampled_surroundings =
            muster_word_is_one_of(text_of(fuzz, "surroundings"), WORDS("true")),
        .own_entries = s->goal.is_free ? NULL : own_entries(s, m),
    };
}
