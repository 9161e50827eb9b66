/* SPDX-License-Identifier: Apache-2.0 */
/* What an operator, or a mission, tells processes: trigger, command, phase, dry_run, acknowledge,
 * step_down, switchover, pause_recovery, voter_init. */
#include "core/recovery/policy_commands.h"
#include "sim/musterd/musterd.h"
#include "sim/verbs/verb_helpers.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const struct muster_field to_all[] = {
    FIELD("on", WHO, "who is told", .otherwise = "`all`"),
    {0},
};
static const struct muster_field to_leader[] = {
    FIELD("on", WHO, "who is told", .otherwise = "`leader`"),
    {0},
};
static const struct muster_field with_reason[] = {
    FIELD("on", WHO, "who is told", .otherwise = "`leader`"),
    FIELD("reason", TEXT, "for the records", .otherwise = "`scenario`"),
    {0},
};

/* An order whose text is the value of the verb: a text, on or off; or whom it is told to. */
static uint32_t read_order(struct loader *l, const struct muster_doc *node,
                           const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_timeline_verb *v = muster_verbs[e->verb];
    bool on = false;
    e->order.verb = v->tells;
    if (v->tells == MUSTER_VERB_CUSTOM && !e->optional && muster_host_of(l->s)->script_suffix &&
        !sources_mention(l, "receive"))
        WARN(l->d, e->mark, "'command' has no effect: the script never calls receive()");
    if (v->field.type == MUSTER_FIELD_WHO)
        return read_subjects(l, node, value, e);
    if (v->field.type == MUSTER_FIELD_BOOLEAN)
        (void)muster_doc_boolean(value, &on, l->d);
    e->order.text = v->field.type == MUSTER_FIELD_TEXT ? take_line(l, value, "")
                    : on                               ? "on"
                                                       : "off";
    take_subjects(l, node, v->fields->key,
                  v->fields == with_reason ? MUSTER_SELECT_LEADER : MUSTER_SELECT_ALL, &e->who);
    return 1;
}

/* An operator's verb that the legacy wire has no word for, where nobody speaks another. */
static void warn_of_wire(const struct muster_scenario *s, uint32_t entry,
                         struct muster_diagnostics *d)
{
    const struct muster_config *config = own_config(s);
    if (config && config->wire == MUSTER_WIRE_ASTRA && s->config_count == 1)
        WARN(d, s->timeline[entry].mark, "a member with 'wire: astra' refuses that");
}

/* ---- trigger, command ---- */

static uint32_t read_trigger(struct loader *l, const struct muster_doc *node,
                             const struct muster_doc *value, struct muster_entry *e)
{
    read_order(l, node, value, e);
    e->order.more = take_line(l, muster_field_value(node, "reason"), "scenario");
    if (strpbrk(e->order.text, " \t"))
        COMPLAIN(l, value->mark, "'%.40s' is no name of an action", e->order.text);
    else if (e->order.text[0])
        check_action(l, value, NULL);
    return 1;
}

static void warn_of_trigger(const struct muster_scenario *s, uint32_t entry,
                            struct muster_diagnostics *d)
{
    const struct muster_entry *e = &s->timeline[entry];
    bool is_reserved = false;
    /* The fuzzer's inputs are lenient, and may test the refusal. */
    for (uint32_t i = 0; own_config(s) && !s->lenient && i < s->config_count; i++) {
        const struct muster_config *c = s->configs[i];
        if (muster_policy_reserves(c->policy, muster_text_bytes(e->order.text)))
            is_reserved = true;
        else if (!c->witness)
            return;
    }
    if (is_reserved)
        WARN(d, e->mark, "'%.31s' will be refused: only the policy may start it; use 'request'",
             e->order.text);
}

const struct muster_timeline_verb muster_verb_trigger = {
    .field = FIELD("trigger", TEXT, "an operator runs this action"),
    .fields = with_reason,
    .tells = MUSTER_VERB_TRIGGER,
    .read = read_trigger,
    .warn = warn_of_trigger,
    .fault = MUSTER_FAULT_TRIGGER,
    .hits = MUSTER_HITS_RUNNING,
    .act = tell_order,
};

static const struct muster_field command_fields[] = {
    FIELD("to", WHO, "who is told", .otherwise = "`all`"),
    {0},
};

const struct muster_timeline_verb muster_verb_command = {
    .field = FIELD("command", TEXT, "a string for custom processes"),
    .fields = command_fields,
    .tells = MUSTER_VERB_CUSTOM,
    .read = read_order,
    .fault = MUSTER_FAULT_COMMAND,
    .hits = MUSTER_HITS_RUNNING,
    .act = tell_order,
};

/* ---- phase, dry_run, acknowledge: for the enhanced orchestrator ---- */

const struct muster_enhanced_config *warn_of_basic(const struct muster_scenario *s, uint32_t entry,
                                                   struct muster_diagnostics *d)
{
    const struct muster_config *config = own_config(s);
    if (config && !config->enhanced)
        WARN(d, s->timeline[entry].mark,
             "the basic orchestrator knows no anomalies, phases, dry run or blocks");
    return config ? config->enhanced : NULL;
}

static void warn_of_phase(const struct muster_scenario *s, uint32_t entry,
                          struct muster_diagnostics *d)
{
    const struct muster_entry *e = &s->timeline[entry];
    const struct muster_enhanced_config *c = warn_of_basic(s, entry, d);
    if (c && muster_phase_find(&c->phases, muster_text_bytes(e->order.text)) == MUSTER_NAME_NONE)
        WARN(d, e->mark, "phase '%.31s' is not in the config: it will be refused", e->order.text);
}

const struct muster_timeline_verb muster_verb_phase = {
    .field = FIELD("phase", TEXT, "enters this mission phase, if the transition is valid"),
    .fields = to_all,
    .tells = MUSTER_VERB_PHASE,
    .read = read_order,
    .warn = warn_of_phase,
    .idle = "each member refused this phase: it is current already, or `transitions` does not "
            "allow it; expect `event: phase_refused` if that is intended",
    .fault = MUSTER_FAULT_PHASE,
    .hits = MUSTER_HITS_RUNNING,
    .act = tell_order,
};

static void warn_of_dry_run(const struct muster_scenario *s, uint32_t entry,
                            struct muster_diagnostics *d)
{
    (void)warn_of_basic(s, entry, d);
}

const struct muster_timeline_verb muster_verb_dry_run = {
    .field = FIELD("dry_run", BOOLEAN, "switches dry run on or off"),
    .fields = to_all,
    .tells = MUSTER_VERB_DRY_RUN,
    .read = read_order,
    .warn = warn_of_dry_run,
    .fault = MUSTER_FAULT_DRY_RUN,
    .hits = MUSTER_HITS_RUNNING,
    .act = tell_order,
};

static void warn_of_acknowledge(const struct muster_scenario *s, uint32_t entry,
                                struct muster_diagnostics *d)
{
    const struct muster_enhanced_config *c = warn_of_basic(s, entry, d);
    if (c && !c->intents.bounded)
        WARN(d, s->timeline[entry].mark, "'acknowledge' with no blast radius that could block");
}

const struct muster_timeline_verb muster_verb_acknowledge = {
    .field = FIELD("acknowledge", WHO, "an operator lets recoveries go on in a storm"),
    .tells = MUSTER_VERB_ACKNOWLEDGE,
    .read = read_order,
    .warn = warn_of_acknowledge,
    .fault = MUSTER_FAULT_ACKNOWLEDGE,
    .hits = MUSTER_HITS_RUNNING,
    .act = tell_order,
};

/* ---- step_down, switchover, pause_recovery, voter_init ---- */

const struct muster_timeline_verb muster_verb_step_down = {
    .field = FIELD("step_down", WHO,
                   "an operator ends a leadership; that member does not campaign for a "
                   "`lease_ttl`, unless a handover names it"),
    .tells = MUSTER_VERB_STEP_DOWN,
    .read = read_order,
    .fault = MUSTER_FAULT_STEP_DOWN,
    .hits = MUSTER_HITS_RUNNING,
    .act = tell_order,
};

static uint32_t read_switchover(struct loader *l, const struct muster_doc *node,
                                const struct muster_doc *value, struct muster_entry *e)
{
    load_selection(l, value, false, &e->switchover.to);
    take_subjects(l, node, "on", MUSTER_SELECT_LEADER, &e->who);
    return 1;
}

/* Nobody to be found is no member's name: the leader refuses it. */
static uint32_t switch_over(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    uint32_t found[SELECTION_MAX];
    uint32_t n = select_processes(w, &e->switchover.to, found);
    tell_process(w, p, MUSTER_VERB_SWITCHOVER,
                 n > 0 ? w->scenario->names[w->process[found[0]].member] : "", NULL);
    return p;
}

const struct muster_timeline_verb muster_verb_switchover = {
    .field = FIELD("switchover", WHO, "an operator names a successor; the leader hands over"),
    .fields = to_leader,
    .read = read_switchover,
    .warn = warn_of_wire,
    .fault = MUSTER_FAULT_SWITCHOVER,
    .hits = MUSTER_HITS_RUNNING,
    .act = switch_over,
};

static uint32_t read_pause_recovery(struct loader *l, const struct muster_doc *node,
                                    const struct muster_doc *value, struct muster_entry *e)
{
    read_order(l, node, value, e);
    e->order.verb = strcmp(e->order.text, "on") == 0 ? MUSTER_VERB_PAUSE : MUSTER_VERB_RESUME;
    e->order.text = take_line(l, muster_field_value(node, "reason"), "scenario");
    return 1;
}

const struct muster_timeline_verb muster_verb_pause_recovery = {
    .field = FIELD("pause_recovery", BOOLEAN, "pauses or resumes cluster recovery"),
    .fields = with_reason,
    .read = read_pause_recovery,
    .warn = warn_of_wire,
    .fault = MUSTER_FAULT_PAUSE_RECOVERY,
    .hits = MUSTER_HITS_RUNNING,
    .act = tell_order,
};

static const struct muster_field voter_init_fields[] = {
    FIELD("floor", NUMBER, "the highest epoch of all that are known",
          INTO(muster_entry, voter_init.floor), .required = true, .example = "7"),
    {0},
};

static uint32_t init_voter(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    char text[32];
    snprintf(text, sizeof text, "floor=%" PRIu64, e->voter_init.floor);
    tell_process(w, p, MUSTER_VERB_VOTER_INIT, text, NULL);
    return p;
}

const struct muster_timeline_verb muster_verb_voter_init = {
    .field = FIELD("voter_init", WHO, "an operator lets a voter without state vote again"),
    .fields = voter_init_fields,
    .warn = warn_of_wire,
    .fault = MUSTER_FAULT_VOTER_INIT,
    .hits = MUSTER_HITS_RUNNING,
    .act = init_voter,
};
