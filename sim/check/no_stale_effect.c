/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a target starts no action with an epoch below one that it knows. */
#include "core/base/crc32c.h"
#include "sim/check/handlers.h"
#include "sim/hosts.h"
#include "sim/scenario.h"
#include "sim/world.h"
#include "trace/failure_evidence.h"

#define TARGETS (MUSTER_TARGETS_MAX + 1) /* the scenario's, and the default one */

/* An action that a leader has sent without a token. */
struct bare_action {
    uint64_t intent, term, process;
    bool is_token; /* its term is the token of an earlier action, since it has reported none */
};

/* The latest token of a node that does not report its terms. */
struct holder {
    uint64_t token;
    uint64_t actions; /* a Bloom filter of those that it has sent with tokens */
};

struct state {
    uint64_t highest[TARGETS]; /* epoch that the target has seen */
    uint64_t term[TARGETS];    /* the latest that a sender of such an epoch has claimed to lead */
    RING(struct bare_action, 16) bare;
    struct holder holder[MUSTER_PROCESSES_MAX];
};

/* To a C process such as musterd, epoch 0 means a local action, which needs no token. */
static bool can_forget_tokens(const struct muster_world *w)
{
    return muster_world_host(w)->has_token;
}

static uint64_t bits_of(struct muster_bytes action)
{
    const uint32_t hash = muster_crc32c(0, action.at, action.size);
    uint64_t bits = 0;
    for (unsigned shift = 0; shift < 30; shift += 6)
        bits |= UINT64_C(1) << (hash >> shift) % 64;
    return bits;
}

HANDLER(on_sent, struct state, s)
{
    const struct muster_observed *o = muster_world_observed(w, r->process);
    if (!can_forget_tokens(w))
        return;
    struct holder *h = &s->holder[r->process];
    const uint64_t token = r->out_action.epoch, action = bits_of(r->data);
    if (o->claims && o->epoch > 0) {
        if (token == 0)
            *RING_ADD(&s->bare) = (struct bare_action){r->tag, o->epoch, r->process};
    } else if (token > 0) {
        *h = (struct holder){token, h->actions | action};
    } else if ((h->actions & action) == action) {
        *RING_ADD(&s->bare) = (struct bare_action){r->tag, h->token, r->process, true};
    }
}

static void judge_bare_action(const struct state *s, struct muster_world *w,
                              const struct muster_record *r)
{
    const uint64_t target = r->target_started.target;
    for (uint64_t i = 0; i < RING_KEPT(&s->bare); i++) {
        const struct bare_action *a = RING_NEWEST(&s->bare, i);
        if (a->process != r->process || a->intent != r->target_started.intent)
            continue;
        const uint64_t latest = a->is_token ? s->highest[target] : s->term[target];
        if (a->term < latest)
            muster_violated_with(w, EVIDENCE(STALE_EFFECT, .detail = "no_token"),
                                 "target " U64 " started an action that %s sent without a token as "
                                 "the leader of epoch " U64 ", after one of the leader of epoch "
                                 U64 "; pass the token, or give an action that needs none its own "
                                 "target: `targets: {NAME: {runs: ACTION}}`",
                                 target, name_of(w, r), a->term, latest);
        return;
    }
}

HANDLER(on_sealed, struct state, s)
{
    uint64_t epoch = r->target_sealed.epoch, target = r->target_sealed.target;
    if (epoch == 0 || target >= TARGETS)
        return;
    muster_judged(w);
    if (r->target_sealed.highest < s->highest[target])
        muster_violated_with(w, EVIDENCE(STALE_EFFECT, .detail = "sealed"),
                             "target " U64 " knows of epoch " U64 " when %s seals it, though it "
                             "had started or been sealed with epoch " U64, target,
                             r->target_sealed.highest, name_of(w, r), s->highest[target]);
    if (epoch > s->highest[target])
        s->highest[target] = epoch;
}

HANDLER(on_started, struct state, s)
{
    uint64_t epoch = r->target_started.epoch, target = r->target_started.target;
    if (target >= TARGETS)
        return;
    if (epoch == 0) {
        judge_bare_action(s, w, r);
        return;
    }
    const struct muster_observed *sender = muster_world_observed(w, r->process);
    if (sender->claims && sender->epoch > s->term[target] && can_forget_tokens(w))
        s->term[target] = sender->epoch;
    muster_judged(w);
    if (epoch < s->highest[target])
        muster_violated_with(w, EVIDENCE(STALE_EFFECT, .detail = "started"),
                             "target " U64 " started intent " U64 " of %s with epoch " U64
                             " after it had started or been sealed with epoch " U64, target,
                             r->target_started.intent, name_of(w, r), epoch, s->highest[target]);
    else
        s->highest[target] = epoch;
}

static const struct muster_on on[] = {
    {EFFECT(ACTION), on_sent},
    {EVENT(TARGET_STARTED), on_started},
    {EVENT(TARGET_SEALED), on_sealed},
    {0},
};

const struct muster_property muster_check_no_stale_effect = {
    .name = "no_stale_effect",
    .rule = "a target starts no action with an epoch below one it has started or been sealed with",
    .explain =
        "A replaced leader's message can arrive at any time. The target fences it by storing the "
        "highest epoch seen, atomically with the action, and rejecting lower ones (Kleppmann "
        "2016; Chubby's sequencers, Burrows 2006; rule R14). Checked at each start, and at each "
        "seal against the epoch that the target remembers. A violation means that a target "
        "ignores or forgets epochs, or that epochs do not increase. A deposed leader's action "
        "without a token is a violation, too. Declare a target that does "
        "not fence with `assumptions: {fencing_targets: false}`.",
    .assumes = MUSTER_ASSUME_FENCING,
    .by_default = true,
    .shared = sizeof(struct state),
    .on = on,
};
