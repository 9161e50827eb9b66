/* SPDX-License-Identifier: Apache-2.0 */
/* Property: no action is handed out in a phase that does not allow it. */
#include "core/base/text.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

/* The phase of a cluster: a majority has it on disk that the leader is in this one. */
struct cluster {
    const struct muster_enhanced_config *config; /* of the leader: phases are its */
    bool known;
    uint32_t phase;
    uint64_t entering; /* the epoch under which enter_safe_mode was handed out; 0: it is over */
    const struct muster_enhanced_config *enters; /* the config of the process that did */
};

/* The phase of a process, by what it was told and what its targets did. */
struct process {
    const struct muster_enhanced_config *config; /* of its present life */
    bool known;           /* else nothing is judged until it says in which phase it goes on */
    bool told;            /* it was ever to go on to another phase than the config's */
    bool inherited;       /* what a leader before it has left counts besides */
    uint32_t phase, kept; /* kept: as it has said, on its disk; MUSTER_NAME_NONE: none is */
    muster_time since;    /* true time */
    uint64_t read;        /* the record of its last read of the members' phases */
    RING(uint64_t, MUSTER_RUNS_MAX) entering; /* intents of enter_safe_mode */
    struct cluster cluster;
};

struct state {
    muster_time changed; /* somebody went on to another phase last */
};

static struct cluster *cluster_of(const struct muster_world *w, const struct muster_record *r)
{
    struct process *p = muster_state_of(w, muster_check_cluster(w, r->process));
    return &p->cluster;
}

static void reset(struct process *p, const struct muster_enhanced_config *c)
{
    *p = (struct process){.config = c,
                          .known = true,
                          .phase = c->phases.initial,
                          .kept = MUSTER_NAME_NONE,
                          .cluster = p->cluster};
}

static void init(void *self, const struct muster_world *w)
{
    for (uint32_t i = 0; muster_to_enhanced(w, MUSTER_NOBODY) && i < muster_world_places(w); i++)
        reset(muster_state_of(w, i), muster_check_config(w)->enhanced);
}

/* ---- phases ---- */

/* The process may go on to that phase now: what a majority has on disk need not be the newest. */
static void go_on(struct process *p, const struct muster_world *w, const struct muster_record *r,
                  struct muster_bytes name, bool needs_transition)
{
    uint32_t to = muster_phase_find(&p->config->phases, name);
    *cluster_of(w, r) = (struct cluster){.known = false};
    p->told = true;
    p->known = p->known && !p->inherited;
    p->inherited = false;
    if (p->known && (needs_transition ? !muster_phase_may_follow(&p->config->phases, p->phase, to)
                                      : to == MUSTER_NAME_NONE || to == p->phase))
        return;
    p->phase = to;
    p->kept = MUSTER_NAME_NONE; /* a former order of the same phase may have been written over */
    p->since = ((struct state *)muster_shared(w))->changed = r->time;
}

HANDLER(on_command, void, own)
{
    if (r->in_command.verb == MUSTER_VERB_PHASE)
        go_on(own, w, r, r->data, true);
}

/* A process follows the other members when it reads their keys, as phase_reaches_all checks. */
HANDLER(on_reply, struct process, p)
{
    if ((uint8_t)r->tag == MUSTER_TAG_PHASE)
        p->read = r->number;
}

HANDLER(on_phase, struct process, p)
{
    if (p->read != 0 && r->cause == p->read) {
        p->known = false;
        p->told = true;
        p->inherited = muster_check_contains(r->data, " besides=");
        p->kept = MUSTER_NAME_NONE;
        p->since = r->time;
    }
    if (!p->known)
        p->phase = (uint32_t)r->phase.phase;
    p->known = true;
}

HANDLER_DOES(on_kept, struct process, p, p->kept = (uint32_t)r->orders_kept.phase)

HANDLER(on_stored, void, own)
{
    struct cluster *x = cluster_of(w, r);
    x->config = config_of(w, r)->enhanced;
    x->known = r->orders_held.phase < MUSTER_PHASES_MAX; /* else it tells of a dry run alone */
    x->phase = (uint32_t)r->orders_held.phase;
}

/* A new leader's ledger may bring a newer order along. */
HANDLER(on_inherited, struct process, p)
{
    muster_time changed = ((const struct state *)muster_shared(w))->changed;
    p->known = p->known && changed <= p->since && muster_check_dates_orders(w);
    p->inherited = true;
}

/* A new life goes on in the phase that is on its disk; when that is not what it was told last,
 * either may be. With another config the phase may not exist any more. */
static void on_restart(void *own, struct muster_world *w, const struct muster_record *r)
{
    struct process *p = own, before = *p;
    const struct muster_enhanced_config *c = config_of(w, r)->enhanced;
    reset(p, c);
    if (!before.told && !before.inherited)
        return;
    p->known =
        before.known && before.kept == before.phase && muster_check_keeps(w) && before.config == c;
    p->phase = p->known ? before.kept : c->phases.initial;
    p->kept = before.kept;
    p->told = true;
    p->inherited = before.inherited;
    p->since = before.since;
}

/* ---- actions ---- */

static bool forbids(const struct muster_enhanced_config *c, uint32_t phase, uint32_t action)
{
    return (c->restricted[phase] >> action & 1) != 0 ||
           (c->phases.phase[phase].forbidden >> action & 1) != 0;
}

static void judge_phase(struct muster_world *w, const struct muster_record *r,
                        const struct process *p, uint32_t action)
{
    const struct muster_enhanced_config *c = config_of(w, r)->enhanced;
    const struct cluster *x = cluster_of(w, r);
    const char *name = muster_check_config(w)->recovery.action[action].name;
    bool anywhere = false;
    for (uint32_t i = 0; i < c->phases.phase_count; i++)
        anywhere = anywhere || forbids(c, i, action);
    if (anywhere && p->known)
        muster_judged(w);
    if (p->known && forbids(c, p->phase, action))
        VIOLATED(w, r, "handed %s out (intent " U64 ") in %s, which does not allow it", name,
                 r->tag, c->phases.phase[p->phase].name);
    else if (r->out_action.epoch != 0 && x->known && x->config == c &&
             forbids(c, x->phase, action) && muster_check_hands_on(w, r->process))
        VIOLATED(w, r,
                 "handed %s out (intent " U64 ") with epoch " U64
                 ", though the mission was in %s under the leader before, which does not allow it",
                 name, r->tag, r->out_action.epoch, c->phases.phase[x->phase].name);
}

/* Only the process that handed it out can hear that a mission is in SAFE_MODE now: its successors
 * assume that until a phase is named. */
static void judge_entering(struct muster_world *w, const struct muster_record *r, uint32_t action,
                           uint32_t safe_mode)
{
    const struct muster_enhanced_config *c = config_of(w, r)->enhanced;
    const struct cluster *x = cluster_of(w, r);
    if (x->entering == 0 || x->enters != c || r->out_action.epoch <= x->entering ||
        safe_mode == MUSTER_NAME_NONE || !forbids(c, safe_mode, action) ||
        !muster_check_hands_on(w, r->process))
        return;
    muster_judged(w);
    VIOLATED(w, r,
             "handed %s out (intent " U64 ") with epoch " U64
             ", though a leader before, of epoch " U64
             ", was entering SAFE_MODE when it was heard last, which does not allow it",
             muster_check_config(w)->recovery.action[action].name, r->tag, r->out_action.epoch,
             x->entering);
}

ATTEMPT_HANDLER(on_handed_out, struct process, p)
{
    const struct muster_enhanced_config *c = config_of(w, r)->enhanced;
    uint32_t action = muster_check_action(muster_check_config(w), r);
    uint32_t safe_mode = muster_phase_find(&c->phases, muster_text_bytes("SAFE_MODE"));
    if (action == MUSTER_ACTIONS_MAX || !muster_check_is_action(r))
        return;
    judge_entering(w, r, action, safe_mode);
    if (muster_text_equal(muster_check_action_name(r), "enter_safe_mode")) {
        *RING_ADD(&p->entering) = r->tag;
        if (r->out_action.epoch != 0 && p->known && safe_mode != MUSTER_NAME_NONE &&
            p->phase != safe_mode) {
            cluster_of(w, r)->entering = r->out_action.epoch;
            cluster_of(w, r)->enters = c;
        }
    }
    judge_phase(w, r, p, action);
}

ATTEMPT_HANDLER(on_came_back, struct process, p)
{
    for (uint64_t i = 0; i < RING_KEPT(&p->entering); i++) {
        if (r->tag == 0 || p->entering.at[i] != r->tag)
            continue;
        const bool is_unknown = r->in_action.result == MUSTER_RESULT_UNKNOWN;
        if (r->in_action.result == MUSTER_RESULT_SUCCESS || is_unknown) {
            p->entering.at[i] = 0;
            go_on(p, w, r, muster_text_bytes("SAFE_MODE"), false);
            p->inherited = is_unknown; /* the former phase counts besides */
        }
        cluster_of(w, r)->entering = 0; /* one that has failed may be handed out anew */
    }
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out),
    ON_RESULT(on_came_back),
    {INPUT(COMMAND), on_command},
    {INPUT(REPLY), on_reply},
    {NOTE(PHASE), on_phase},
    {NOTE(ORDERS_KEPT), on_kept},
    {NOTE(ORDERS_HELD), on_stored},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_phase_restrictions_kept = {
    .name = "phase_restrictions_kept",
    .rule = "no attempt of an action is dispatched in a phase that does not allow it, nor after a "
            "restart, nor a cluster action by the next leader",
    .explain =
        "In phases such as launch, recovery can be worse than the fault. No policy, operator or "
        "retry may run a forbidden action, and no state loss may end a phase (rule R16). Checked "
        "at every attempt against the process's commands, its targets' effects and the phases that "
        "it has adopted from other members; across "
        "restarts after orders_kept; and across leaders after orders_held, until any member is "
        "given another phase. If the result of enter_safe_mode is unknown, or the leader dies "
        "first, the members also obey SAFE_MODE until a phase is set. A violation means that "
        "the check was skipped, perhaps only on retries, or that the phase was not followed, "
        "stored or inherited.",
    .by_default = true,
    .applies = muster_to_enhanced,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .init = init,
    .on = on,
};
