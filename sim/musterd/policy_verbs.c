/* SPDX-License-Identifier: Apache-2.0 */
/* What a scenario gives a policy: the verbs `request` and `tell`, labels and named numbers. */
#include "config/node/label_config.h"
#include "core/recovery/policy_commands.h"
#include "sim/musterd/musterd.h"
#include "sim/verbs/verb_helpers.h"
#include "sim/world/machines/health_state.h"
#include "sim/world/machines/initial_config.h"

/* The policy of one of the scenario's configs, if it decides; else null. */
static const struct muster_policy *policy_at(const struct muster_scenario *s, uint32_t config)
{
    return own_config(s) ? muster_deciding_policy(s->configs[config]) : NULL;
}

/* ---- request, tell ---- */

/* member: may be empty. */
static void write_line(const struct muster_entry *e, const char *member, struct muster_text *t)
{
    muster_text_add(t, e->order.text);
    muster_text_add(t, *member ? " " : "");
    muster_text_add(t, member);
    muster_text_add(t, *e->order.more ? " " : "");
    muster_text_add(t, e->order.more);
}

static uint32_t read_command(struct loader *l, const struct muster_doc *node,
                             const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_doc *member = muster_field_value(node, "member");
    const char *text_key = e->verb == MUSTER_DO_REQUEST ? "reason" : "text";
    e->order.text = take_line(l, value, "");
    e->order.more = take_line(l, muster_field_value(node, text_key), "");
    if (member)
        load_selection(l, member, false, &e->order.member);
    for (uint32_t i = 0; member && i < e->order.member.count; i++) {
        const enum muster_select_kind kind = e->order.member.at[i].selector.kind;
        if (i == 1 || kind == MUSTER_SELECT_ALL || kind == MUSTER_SELECT_FOLLOWERS)
            COMPLAIN(l, member->mark, "'member' is one member; write an entry for each");
    }
    take_subjects(l, node, "on", MUSTER_SELECT_LEADER, &e->who);
    return 1;
}

static void warn_of_command(const struct muster_scenario *s, uint32_t entry,
                            struct muster_diagnostics *d)
{
    const struct muster_entry *e = &s->timeline[entry];
    const struct muster_place place = {.count = s->members, .names = s->names};
    char line[MUSTER_COMMAND_LINE_MAX + 1], reason[200] = "the config has no policy that decides";
    struct muster_text text = muster_text_in(line, sizeof line);
    write_line(e, e->order.member.count > 0 ? s->names[0] : "", &text);
    for (uint32_t i = 0; i < s->config_count; i++) {
        if (!policy_at(s, i))
            continue;
        struct muster_policy_command command;
        struct muster_text why = muster_text_in(reason, sizeof reason);
        if (!muster_policy_parse_command(policy_at(s, i), &place, muster_verbs[e->verb]->tells,
                                         line, &command, &why))
            continue;
        if (e->order.member.count > 0 && command.member == MUSTER_NO_MEMBER)
            WARN(d, e->mark, "'%.31s' takes no member, and would get it as text; remove 'member'",
                 e->order.text);
        return;
    }
    if (own_config(s))
        WARN(d, e->mark, "'%.31s' will be refused: %s", e->order.text, reason);
}

static uint32_t give_command(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    char line[MUSTER_COMMAND_LINE_MAX + 1];
    struct muster_text text = muster_text_in(line, sizeof line);
    uint32_t found[SELECTION_MAX];
    const uint32_t count = select_processes(w, &e->order.member, found);
    write_line(e, count > 0 ? w->scenario->names[w->process[found[0]].member] : "", &text);
    tell_process(w, p, muster_verbs[e->verb]->tells, line, NULL);
    return p;
}

static const struct muster_field request_fields[] = {
    FIELD("on", WHO, "who is told", .otherwise = "`leader`"),
    FIELD("member", WHO, "the member that the action is for"),
    FIELD("reason", TEXT, "for the policy and the records"),
    {0},
};

const struct muster_timeline_verb muster_verb_request = {
    .field = FIELD("request", TEXT, "an operator asks the policy for this action"),
    .fields = request_fields,
    .tells = MUSTER_VERB_REQUEST,
    .read = read_command,
    .warn = warn_of_command,
    .fault = MUSTER_FAULT_REQUEST,
    .hits = MUSTER_HITS_RUNNING,
    .act = give_command,
};

static const struct muster_field tell_fields[] = {
    FIELD("on", WHO, "who is told", .otherwise = "`leader`"),
    FIELD("member", WHO, "the member that the message is about"),
    FIELD("text", TEXT, "the rest of the message"),
    {0},
};

const struct muster_timeline_verb muster_verb_tell = {
    .field = FIELD("tell", TEXT, "an operator sends the policy this message"),
    .fields = tell_fields,
    .tells = MUSTER_VERB_TELL,
    .read = read_command,
    .warn = warn_of_command,
    .fault = MUSTER_FAULT_TELL,
    .hits = MUSTER_HITS_RUNNING,
    .act = give_command,
};

/* ---- labels ---- */

static bool becomes_witness(const struct muster_scenario *s, uint32_t member)
{
    for (const struct muster_entry *e = s->timeline; e < s->timeline + s->entry_count; e++) {
        if (e->verb != MUSTER_DO_RESTART || e->restart.config == 0)
            continue;
        const struct muster_config *c = s->configs[e->restart.config - 1];
        for (uint32_t i = 0; c->witness && i < e->who.count; i++)
            if (e->who.at[i].selector.kind == MUSTER_SELECT_MEMBER &&
                e->who.at[i].selector.index == member)
                return true;
    }
    return false;
}

void musterd_lint_labels(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    for (uint32_t i = 0; i < s->members; i++) {
        const struct muster_config *c = s->configs[muster_initial_config(s, i)];
        const char *label = muster_missing_label(c, s->names[i]);
        if (!label || becomes_witness(s, i))
            continue;
        muster_complain(d, MUSTER_SEVERITY_NOTE, (struct muster_mark){s->sources.first, 0, 0},
                        "the policy reads the label '%s', which %s lacks; add it under 'labels'",
                        label, s->names[i]);
        return;
    }
}

/* ---- numbers ---- */

static void warn_of_numbers(const struct muster_health_state *change, const char *const *read,
                            struct muster_diagnostics *d)
{
    for (uint32_t i = 0; change && i < change->numbers; i++) {
        const char *name = change->number[i].name;
        const char *const *known = read;
        while (*known && strcmp(*known, name) != 0)
            known++;
        if (!*known)
            muster_complain_of_word(d, MUSTER_SEVERITY_WARNING, change->numbers_mark, name, read,
                                    "no policy reads the number '%s'", name);
    }
}

void musterd_lint_numbers(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    const char *read[(1 + MUSTER_CONFIGS_MAX) * MUSTER_HEALTH_NUMBERS_MAX + 1] = {NULL};
    uint32_t count = 0;
    for (uint32_t i = 0; i < s->config_count; i++) {
        const struct muster_policy *p = policy_at(s, i);
        const bool is_listed = i > 0 && p == policy_at(s, 0);
        for (uint32_t k = 0; !is_listed && p && p->numbers && p->numbers[k].name; k++)
            read[count++] = p->numbers[k].name;
    }
    for (uint32_t i = 0; i < s->health_count; i++)
        warn_of_numbers(&s->health_changes[i], read, d);
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_HEALTH)
            warn_of_numbers(s->timeline[i].health.change, read, d);
    for (uint32_t i = 0; i < s->target_count; i++)
        warn_of_numbers(s->target[i].sets, read, d);
}
