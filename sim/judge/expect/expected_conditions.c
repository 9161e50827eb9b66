/* SPDX-License-Identifier: Apache-2.0 */
/* Evaluates `leader`, `mode` and `state` on the current state of the world. */
#include "sim/judge/expect/expectations.h"

#include "core/base/text.h"
#include "core/health/health.h"
#include "sim/shared_machines.h"

#define DESCRIPTION_MAX BUFFER_MAX

/* pairs: lines of "key=value". */
static bool has_state(struct muster_world *w, uint32_t p, const char *pairs)
{
    char text[DESCRIPTION_MAX];
    text[0] = 0;
    const int length = w->scenario->process->describe(w->process[p].self, text, sizeof text);
    if (length >= DESCRIPTION_MAX)
        world_full(w, MUSTER_FULL_DATA, p, (uint64_t)length);
    while (*pairs) {
        const size_t size = strcspn(pairs, "\n");
        const char *at = text;
        while (strncmp(at, pairs, size) != 0 || (at[size] != 0 && at[size] != ' ')) {
            at = strchr(at, ' ');
            if (!at)
                return false;
            at++;
        }
        pairs += size + (pairs[size] != 0);
    }
    return true;
}

/* Whether a condition is about this node. A twin belongs to `all` only while it runs. */
static bool is_subject(struct muster_world *w, const struct muster_expectation *x, uint32_t p)
{
    if (x->kind == MUSTER_EXPECT_LEADER || (x->has_who && x->who.kind == MUSTER_SELECT_LEADER))
        return process_leads_until(&w->process[p]) > w->now;
    if (x->kind == MUSTER_EXPECT_MODE && muster_is_deployment(w->scenario) &&
        !muster_has_daemon(w->scenario, w->process[p].member))
        return false; /* a service has no mode */
    if (!x->has_who || (x->who.kind == MUSTER_SELECT_ALL && p >= w->scenario->members))
        return muster_world_running(w, p);
    return select_matches(w, &x->who, p);
}

static bool satisfies(struct muster_world *w, const struct muster_expectation *x, uint32_t p)
{
    if (x->kind == MUSTER_EXPECT_LEADER)
        return x->has_who ? select_matches(w, &x->who, p) != x->negate : !x->none;
    if (!w->process[p].running)
        return false;
    return x->kind == MUSTER_EXPECT_MODE ? w->process[p].claim.mode == x->value
                                         : has_state(w, p, x->word);
}

/* The first subject that contradicts the condition, or MUSTER_ANY. */
static uint32_t find_offender(struct muster_world *w, const struct muster_expectation *x,
                              bool *ret_has_subject)
{
    *ret_has_subject = false;
    for (uint32_t p = 0; p < w->process_count; p++) {
        if (!is_subject(w, x, p))
            continue;
        *ret_has_subject = true;
        if (!satisfies(w, x, p))
            return p;
    }
    return MUSTER_ANY;
}

/* A follower may apply a decision late. The leader's is current, even if epochs restart. */
void expect_decision_follow(struct muster_world *w, const struct muster_record *r)
{
    struct expectations *all = w->expect;
    const uint64_t epoch = r->consensus_applied.epoch, sequence = r->consensus_applied.sequence;
    if (process_leads_until(&w->process[r->process]) <= w->now &&
        (epoch < all->decision.epoch ||
         (epoch == all->decision.epoch && sequence < all->decision.sequence)))
        return;
    all->decision.epoch = epoch;
    all->decision.sequence = sequence;
    all->decision.circuit = r->consensus_applied.circuit;
    all->decision.mode = r->consensus_applied.mode;
}

static bool is_any_running(const struct muster_world *w)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        if (muster_world_running(w, p) &&
            (!muster_is_deployment(w->scenario) ||
             muster_has_daemon(w->scenario, w->process[p].member)))
            return true;
    return false;
}

bool expect_condition_holds(struct muster_world *w, uint32_t i)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    bool has_subject;
    if (x->kind == MUSTER_EXPECT_CLUSTER)
        return is_any_running(w) && (!x->value || x->value == w->expect->decision.mode) &&
               (!x->breaker || x->breaker == w->expect->decision.circuit);
    return find_offender(w, x, &has_subject) == MUSTER_ANY && (has_subject || x->none) &&
           (!x->negate || select_matches_any(w, &x->who));
}

/* "n1 is PRIMARY, n2 is SAFE": the first node in each mode. The text does not grow with the
 * cluster, so the shrinker can drop nodes and still keep the modes. */
static void fail_with_modes(struct muster_world *w, uint32_t i)
{
    char room[256];
    struct muster_text t = muster_text_in(room, sizeof room);
    for (uint32_t mode = 0; mode <= MUSTER_MODE_SAFE; mode++) {
        for (uint32_t p = 0; p < w->process_count; p++) {
            const struct process *node = &w->process[p];
            if (!node->running || node->claim.mode != mode ||
                !is_subject(w, &w->scenario->expect[i], p))
                continue;
            muster_text_add(&t, t.length > 0 ? ", " : "");
            muster_text_add(&t, node->name);
            muster_text_add(&t, " is ");
            muster_text_add(&t, muster_mode_text(mode));
            break;
        }
    }
    expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "modes", .quote = room), "%s", room);
}

/* "n1 does not match: it reports lease=idle", with the node's values for the expected keys. */
static void fail_with_state(struct muster_world *w, uint32_t i, uint32_t p)
{
    char text[DESCRIPTION_MAX] = " ", room[160] = "";
    struct muster_text t = muster_text_in(room, sizeof room);
    (void)w->scenario->process->describe(w->process[p].self, text + 1, sizeof text - 1);
    for (const char *pair = w->scenario->expect[i].word; *pair; pair += *pair == '\n') {
        const size_t key = strcspn(pair, "=");
        const char *at = text;
        while (at && strncmp(at + 1, pair, key + 1) != 0)
            at = strchr(at + 1, ' ');
        muster_text_add(&t, t.length > 0 ? ", " : "");
        muster_text_add(&t, at ? "" : "no key ");
        muster_text_add_bytes(&t, (struct muster_bytes){(const uint8_t *)(at ? at + 1 : pair),
                                                        at ? strcspn(at + 1, " ") : key});
        pair += strcspn(pair, "\n");
    }
    expect_fail(w, i,
                EVIDENCE(EXPECTATION, .detail = "state", .node = w->process[p].name, .quote = room),
                "%s does not match: it reports %s", w->process[p].name, room);
}

void expect_condition_fail(struct muster_world *w, uint32_t i)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    bool has_subject = false;
    const bool is_cluster = x->kind == MUSTER_EXPECT_CLUSTER;
    const uint32_t p = is_cluster ? MUSTER_ANY : find_offender(w, x, &has_subject);
    if (is_cluster && !is_any_running(w))
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "down"), "all members are down");
    else if (is_cluster && w->expect->decision.sequence == 0)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "undecided"),
                    "the cluster has decided nothing yet");
    else if (is_cluster)
        expect_fail(w, i,
                    EVIDENCE(EXPECTATION,
                             .detail = muster_circuit_text(w->expect->decision.circuit),
                             .quote = muster_mode_text(w->expect->decision.mode)),
                    "the cluster has decided on breaker %s and mode %s",
                    muster_circuit_text(w->expect->decision.circuit),
                    muster_mode_text(w->expect->decision.mode));
    else if (x->kind == MUSTER_EXPECT_LEADER && !has_subject)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "no_leader"), "there is no leader");
    else if (p == MUSTER_ANY || (x->has_who && !select_matches_any(w, &x->who)))
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "no_node"),
                    "its selector matches no node");
    else if (x->kind == MUSTER_EXPECT_LEADER)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "leader", .node = w->process[p].name),
                    "the leader is %s with epoch %llu", w->process[p].name,
                    (unsigned long long)w->process[p].claim.epoch);
    else if (!w->process[p].running)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "down", .node = w->process[p].name),
                    "%s is down", w->process[p].name);
    else if (x->kind == MUSTER_EXPECT_MODE)
        fail_with_modes(w, i);
    else if (w->scenario->process->describe)
        fail_with_state(w, i, p);
    else
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "no_state", .node = w->process[p].name),
                    "%s reports no state", w->process[p].name);
}
