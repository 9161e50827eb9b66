/* SPDX-License-Identifier: Apache-2.0 */
/* The ledger's text: what the next leader must know of the cluster's actions (R16). One line of
 * words:
 *
 *   ended <n> {<action> <age in ms>}  open <n> {<action> <intent>}  storm <storm> <acknowledged>
 *   limits <as in limits.h>
 *
 * `ended` has the age of each action's last end, from which its cooldown runs. `open` has the
 * intents that were prepared or started and have not ended. Nobody knows when those will end, so a
 * member that takes the ledger over counts them as ended, and started, just now. A new version is
 * due when an intent of the cluster is prepared or ends, when a cooldown is over, and when the
 * storm rule's state changes. A leader that loses its office before a prepared intent has started
 * writes one version more, without it.
 *
 * The local ledger has the first two lists, of local actions.
 */
#include "core/recovery/action_names.h"
#include "core/recovery/intents_inside.h"

#include <assert.h>

/* ---- writing ---- */

static bool has_scope(const struct muster_intents *intents, uint32_t action,
                      enum muster_scope scope)
{
    return intents->cfg->action[action].scope == scope;
}

static void add_entry(const struct muster_intents *intents, struct muster_text *t, uint32_t action,
                      uint64_t value)
{
    muster_text_add(t, " ");
    muster_text_add(t, intents->cfg->action[action].name);
    muster_text_add_number(t, " ", value);
}

static void write_ends(const struct muster_intents *intents, muster_time now,
                       enum muster_scope scope, struct muster_text *t)
{
    muster_dur age[MUSTER_ACTIONS_MAX] = {0};
    uint64_t ended = 0;
    for (uint32_t i = 0; i < intents->cfg->action_count; i++) {
        age[i] =
            has_scope(intents, i, scope)
                ? muster_cooldown_age(&intents->cooldowns, i, now, intents->cfg->action[i].cooldown)
                : MUSTER_NEVER;
        ended += age[i] != MUSTER_NEVER;
    }
    muster_text_add(t, "ended");
    muster_text_add_number(t, " ", ended);
    for (uint32_t i = 0; i < intents->cfg->action_count; i++)
        if (age[i] != MUSTER_NEVER)
            add_entry(intents, t, i,
                      muster_time_min(age[i], MUSTER_INTEGER_MAX) / MUSTER_MILLISECOND);
}

static void write_open(const struct muster_intents *intents, enum muster_scope scope,
                       struct muster_text *t)
{
    bool listed[MUSTER_RUNS_MAX];
    uint64_t open = 0;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++) {
        listed[i] = intents->run[i].state != MUSTER_RUN_NONE &&
                    has_scope(intents, intents->run[i].record.action, scope);
        open += listed[i];
    }
    muster_text_add(t, " open");
    muster_text_add_number(t, " ", open);
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (listed[i])
            add_entry(intents, t, intents->run[i].record.action, intents->run[i].record.intent);
}

/* An action that has not ended may start later than this is written, so it gets no age. */
static void write_limits(const struct muster_intents *intents, muster_time now,
                         struct muster_text *t)
{
    struct muster_limits l = intents->limits;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (is_cluster(intents, &intents->run[i]))
            muster_limits_move(&l, intents->run[i].counted, now,
                               muster_action_is_safe_mode(intents->cfg,
                                                          intents->run[i].record.action));
    muster_text_add(t, " limits ");
    muster_limits_export(&l, now, t);
}

static void write_ledger(const struct muster_intents *intents, muster_time now,
                         struct muster_text *t)
{
    write_ends(intents, now, MUSTER_SCOPE_CLUSTER, t);
    write_open(intents, MUSTER_SCOPE_CLUSTER, t);
    muster_text_add(t, " storm");
    muster_text_add_number(t, " ", intents->blast.storm);
    muster_text_add_number(t, " ", intents->blast.acknowledged);
    write_limits(intents, now, t);
    assert(!muster_text_is_cut(t));
}

uint64_t muster_intents_local_ledger(const struct muster_intents *intents, muster_time now,
                                     struct muster_text *t)
{
    if (t) {
        write_ends(intents, now, MUSTER_SCOPE_LOCAL, t);
        write_open(intents, MUSTER_SCOPE_LOCAL, t);
        assert(!muster_text_is_cut(t));
    }
    return intents->local_version;
}

bool muster_intents_to_ledger(const struct muster_intents *intents, muster_time now,
                              struct muster_text *t)
{
    if (intents->news)
        write_ledger(intents, now, t);
    return intents->news;
}

bool muster_intents_withdraw(struct muster_intents *intents, muster_time now, struct muster_text *t)
{
    bool withdrawn = intents->withdrawn;
    intents->withdrawn = false;
    if (withdrawn)
        write_ledger(intents, now, t);
    return withdrawn;
}

muster_time muster_intents_tell_free(struct muster_intents *intents, muster_time now, bool leads)
{
    muster_time free_at = MUSTER_NEVER;
    for (uint32_t i = 0; i < intents->cfg->action_count; i++) {
        if (intents->cooling == 0 && intents->cooldowns.until[i] <= now)
            continue;
        bool local = has_scope(intents, i, MUSTER_SCOPE_LOCAL);
        muster_time until = local || leads ? intents->cooldowns.until[i] : 0;
        uint32_t bit = UINT32_C(1) << i;
        if (until > now) {
            free_at = muster_time_min(free_at, until);
            intents->cooling |= bit;
        } else if (intents->cooling & bit) {
            intents->news |= !local;
            intents->local_version += local;
            intents->cooling &= ~bit;
        }
    }
    return free_at;
}

bool muster_intents_have_told_all(const struct muster_intents *intents, muster_time now)
{
    for (uint32_t i = 0; i < intents->cfg->action_count; i++)
        if (intents->cooldowns.until[i] > now)
            return false;
    return intents->cooling == 0 && !intents->news && !intents->withdrawn;
}

void muster_intents_entrusted(struct muster_intents *intents, uint64_t version)
{
    intents->news = intents->withdrawn = false;
    if (intents->unstored == NEXT_LEDGER_VERSION)
        intents->unstored = version;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (intents->run[i].ledger_version == NEXT_LEDGER_VERSION)
            intents->run[i].ledger_version = version;
}

/* ---- reading ---- */

/* Another member, or an earlier incarnation, ended the action `age` ago; MUSTER_NEVER: unknown. */
static void inherit_end(struct muster_intents *intents, muster_time now, uint32_t action,
                        muster_dur age)
{
    muster_cooldown_inherit(&intents->cooldowns, action, now, age,
                            intents->cfg->action[action].cooldown);
}

/* Read the list `ended` or `open`. An action that this member's config does not have is left
 * out. */
static bool inherit_list(struct muster_intents *intents, muster_time now, struct muster_bytes *text,
                         const char *name, bool ended, muster_dur passed)
{
    uint64_t count, value;
    if (!muster_text_equal(muster_text_token(text), name) ||
        !muster_text_take_u64(text, UINT64_MAX, &count))
        return false;
    for (uint64_t i = 0; i < count; i++) {
        uint32_t action = muster_action_find(intents->cfg, muster_text_token(text));
        if (!muster_text_take_u64(text, MUSTER_INTEGER_MAX, &value))
            return false;
        if (action == MUSTER_ACTIONS_MAX)
            continue;
        muster_dur age = muster_time_add(value * MUSTER_MILLISECOND, passed);
        inherit_end(intents, now, action,
                    ended && value <= MUSTER_INTEGER_MAX / MUSTER_MILLISECOND ? age : MUSTER_NEVER);
    }
    return true;
}

static bool inherit(struct muster_intents *intents, muster_time now, struct muster_bytes text,
                    muster_dur passed)
{
    uint64_t storm, acknowledged;
    if (!inherit_list(intents, now, &text, "ended", true, passed) ||
        !inherit_list(intents, now, &text, "open", false, passed) ||
        !muster_text_equal(muster_text_token(&text), "storm") ||
        !muster_text_take_u64(&text, UINT64_MAX, &storm) ||
        !muster_text_take_u64(&text, UINT64_MAX, &acknowledged) ||
        !muster_text_equal(muster_text_token(&text), "limits"))
        return false;
    if (intents->options.bounded) {
        muster_blast_yield(&intents->blast, now, storm, acknowledged,
                           muster_time_since(now, passed));
        muster_blast_inherit(&intents->blast, now, storm, acknowledged);
    }
    struct muster_limits unused = {.cfg = {0, 0}};
    return muster_limits_import(intents->options.limited ? &intents->limits : &unused, now, passed,
                                text);
}

void muster_intents_take_over(struct muster_intents *intents, muster_time now,
                              struct muster_bytes text, muster_dur passed)
{
    if (inherit(intents, now, text, passed))
        return;
    for (uint32_t i = 0; i < intents->cfg->action_count; i++)
        if (has_scope(intents, i, MUSTER_SCOPE_CLUSTER))
            inherit_end(intents, now, i, MUSTER_NEVER);
    if (intents->options.bounded)
        muster_blast_inherit(&intents->blast, now, MUSTER_STORM_ON, 0);
    if (intents->options.limited)
        (void)muster_limits_import(&intents->limits, now, 0, (struct muster_bytes){NULL, 0});
}

/* The text is written again: after another reboot the ages in it would be too low. */
bool muster_intents_recall(struct muster_intents *intents, muster_time now,
                           struct muster_bytes text, muster_dur passed)
{
    intents->local_version++;
    return inherit_list(intents, now, &text, "ended", true, passed) &&
           inherit_list(intents, now, &text, "open", false, passed);
}
