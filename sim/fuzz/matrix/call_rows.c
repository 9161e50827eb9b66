/* SPDX-License-Identifier: Apache-2.0 */
/* Derives the rows for links and calls from a baseline, in the order in which their cells run: see
 * matrix_builder.h. */
#include "sim/fuzz/deployment.h"
#include "sim/fuzz/matrix/call_effects.h"
#include "sim/fuzz/matrix/matrix_builder.h"

#include "sim/history/workload.h"
#include "sim/match/call_patterns.h"

/* Declares `c`. */
#define FOR_EACH_CALL(b)                                                                           \
    for (const struct muster_call_kind *c = (b)->seen->call;                                       \
         c < (b)->seen->call + (b)->seen->call_count; c++)

bool calls_is_routine(const struct builder *b, const struct muster_call_kind *call)
{
    return call->last >= plan_routine_from(b->a.p, b->a.f->baseline);
}

bool calls_only_runs_commands(const struct muster_plan_frame *f, uint32_t node)
{
    return plan_sends_load(f, node) || plan_is_idle(f, node);
}

static bool is_among_replicas(const struct builder *b, const struct muster_call_kind *call)
{
    return muster_member_set_has(plan_kind_of(b->a.f, call->node), call->peer);
}

static bool shares_link(const struct builder *b, const struct muster_call_kind *x,
                        const struct muster_call_kind *y)
{
    return x->port == y->port && b->a.g->kind_of[x->node] == b->a.g->kind_of[y->node] &&
           (x->peer == y->peer || (x->peer != MUSTER_PEER_STORE && y->peer != MUSTER_PEER_STORE &&
                                   b->a.g->kind_of[x->peer] == b->a.g->kind_of[y->peer]));
}

static enum call_effect effect_of(const struct builder *b, const struct muster_call_kind *call)
{
    return call_effect_of(call->name, call->peer != MUSTER_PEER_STORE &&
                                          muster_member_set_has(b->m->sql_servers, call->peer));
}

/* A driver also asks about its server while it connects. */
static bool is_handshake(const struct builder *b, const struct muster_call_kind *call)
{
    const enum call_effect effect = effect_of(b, call);
    const bool is_rare = call->count < ROUTINE_COUNT * muster_member_set_count(call->callers) &&
                         strncmp(call->name, "PREPARE ", strlen("PREPARE ")) != 0;
    return effect == CALL_OPENS ||
           (effect == CALL_MANAGES && (is_rare || !calls_is_routine(b, call)));
}

struct muster_member_set calls_find_dependencies(const struct builder *b)
{
    const struct muster_workload *load = b->a.f->scenario->workload;
    struct muster_member_set used = {{0}}, tested = {{0}};
    FOR_EACH_CALL (b) {
        if (c->peer == MUSTER_PEER_STORE || is_among_replicas(b, c))
            continue;
        if (!calls_only_runs_commands(b->a.f, c->node) && !(load && load->is_client[c->node]))
            used = muster_member_set_union(used, plan_kind_of(b->a.f, c->peer));
        else if (calls_is_routine(b, c))
            tested = muster_member_set_union(tested, plan_kind_of(b->a.f, c->peer));
    }
    return muster_member_set_without(used, tested);
}

struct muster_matrix_row calls_row_of(const struct builder *b, const struct muster_call_kind *call)
{
    const struct muster_plan_frame *f = b->a.f;
    struct muster_matrix_row row = {.kind = MUSTER_ROW_CALL,
                                    .is_load = calls_only_runs_commands(f, call->node),
                                    .has_connection = call->has_connection,
                                    .gets_reply = call->gets_reply,
                                    .stays_open = call->gets_reply && call->lasting > 0,
                                    .is_http = strstr(call->name, " /") != NULL,
                                    .node = call->node,
                                    .peer = call->peer,
                                    .port = call->port};
    row.is_secondary = row.is_load || is_among_replicas(b, call);
    row.opens = call->all > 0 && call->openings == call->all;
    row.is_minor = effect_of(b, call) <= CALL_MANAGES;
    memcpy(row.call, call->name, sizeof row.call);
    return row;
}

static struct plan_scalar name_link(const struct builder *b, const struct muster_call_kind *call)
{
    return plan_format("%s → %s", plan_name_kind(b->a.f, call->node).text,
                       plan_name_kind(b->a.f, call->peer).text);
}

static struct plan_scalar label_of(const struct builder *b, const struct muster_call_kind *call,
                                   const char *name)
{
    return plan_format("%s:%u %s%s", name_link(b, call).text, call->port, name,
                       call_is_anonymous(name) ? " (known only by size)" : "");
}

struct plan_scalar calls_label_of(const struct builder *b, const struct muster_call_kind *call)
{
    return label_of(b, call, call->name);
}

/* The steps of a preparation are no part of the system. */
static bool is_relevant(const struct builder *b, const struct muster_call_kind *call)
{
    return (rows_may_hit(b, call->node) || rows_may_hit(b, call->peer)) &&
           (calls_is_routine(b, call) || !calls_only_runs_commands(b->a.f, call->node));
}

/* The first call of HTTPS is its handshake. */
static bool has_http(const struct builder *b, const struct muster_call_kind *call)
{
    FOR_EACH_CALL (b)
        if (shares_link(b, c, call) && calls_row_of(b, c).is_http)
            return true;
    return false;
}

/* A link takes its port from a routine call, if it has one. */
static void add_links(const struct builder *b, bool of_routine)
{
    bool has_dependency = false;
    FOR_EACH_CALL (b)
        has_dependency |= is_relevant(b, c) && !calls_row_of(b, c).is_secondary;
    FOR_EACH_CALL (b) {
        struct muster_matrix_row row = calls_row_of(b, c);
        row.kind = MUSTER_ROW_LINK;
        row.recurs = of_routine;
        row.stays_open = c->lasting > 0;
        row.is_http = has_http(b, c);
        row.is_minor = false;
        row.is_secondary &= has_dependency || !row.is_load;
        if (is_relevant(b, c) && calls_is_routine(b, c) == of_routine)
            rows_add(b, row, name_link(b, c).text);
    }
}

void calls_add_links(const struct builder *b)
{
    FOR_EACH_CALL (b)
        if (c->peer != MUSTER_PEER_STORE && call_starts_sql(c->name))
            b->m->sql_servers =
                muster_member_set_union(b->m->sql_servers, plan_kind_of(b->a.f, c->peer));
    add_links(b, true);
    add_links(b, false);
}

/* ---- routine calls ---- */

/* How many calls of this name most of its bursts have. */
static uint32_t count_positions(const struct muster_call_kind *call)
{
    uint32_t count = 1;
    while (count < MUSTER_CALL_POSITIONS && call->at_position[count] > 1 &&
           2 * call->at_position[count] >= call->at_position[0])
        count++;
    return count;
}

/* Whether its name, as a pattern, would select other calls too. */
static bool is_ambiguous(const struct builder *b, const struct muster_call_kind *call)
{
    FOR_EACH_CALL (b)
        if (c != call && shares_link(b, c, call) && call_pattern_matches(call->name, c->name, 1))
            return true;
    return false;
}

static bool has_routine_row(const struct builder *b, const struct muster_call_kind *call)
{
    return is_relevant(b, call) && calls_is_routine(b, call) && !is_handshake(b, call);
}

static void add_position(const struct builder *b, const struct muster_call_kind *call,
                         uint32_t position)
{
    struct muster_matrix_row row = calls_row_of(b, call);
    const uint32_t callers = muster_member_set_count(call->callers);
    const enum call_effect effect = effect_of(b, call);
    const uint32_t count = row.is_secondary || effect == CALL_MANAGES ? 1 : count_positions(call);
    if (position > count || !has_routine_row(b, call))
        return;
    const bool is_frequent = call->count >= ROUTINE_COUNT * callers * count;
    row.timing = is_frequent ? MUSTER_ROUTINELY : MUSTER_RARELY;
    row.is_minor |= position > 1 && effect < CALL_CHANGES_LATER;
    row.is_of_leader = plan_has_roles(b->a.f) && callers == 1 &&
                       call->node == b->a.f->baseline->leader;
    row.comes_first = effect >= CALL_CHANGES_LATER && !row.is_secondary;
    row.is_repeat = position > 1;
    if (count > 1 || is_ambiguous(b, call))
        (void)snprintf(row.call, sizeof row.call, "%.*s [%u]",
                       (int)(sizeof row.call - 1 - CALL_POSITION_ROOM), call->name,
                       position % (MUSTER_CALL_POSITIONS + 1));
    rows_add(b, row, label_of(b, call, count > 1 ? row.call : call->name).text);
}

/* Less is sooner: calls that act at once, and among those the most frequent. */
static uint64_t rank_on_link(const struct builder *b, const struct muster_call_kind *c)
{
    return (uint64_t)(effect_of(b, c) != CALL_CHANGES) << 60 |
           (uint64_t)(UINT32_MAX - c->count) << 16 | (uint64_t)(c - b->seen->call);
}

/* The calls that change something come first, and their links take turns. */
static void find_order(const struct builder *b, uint8_t order[static MUSTER_CALL_KINDS])
{
    const uint32_t count = b->seen->call_count;
    uint32_t round[MUSTER_CALL_KINDS] = {0}, placed = 0;
    bool changes[MUSTER_CALL_KINDS];
    const struct muster_call_kind *all = b->seen->call;
    for (uint32_t i = 0; i < count; i++)
        changes[i] = has_routine_row(b, &all[i]) && effect_of(b, &all[i]) >= CALL_CHANGES_LATER &&
                     !calls_row_of(b, &all[i]).is_secondary;
    for (uint32_t i = 0; i < count; i++) {
        round[i] = changes[i] ? 0 : count;
        for (uint32_t k = 0; k < count && changes[i]; k++)
            round[i] += changes[k] && shares_link(b, &all[k], &all[i]) &&
                        rank_on_link(b, &all[k]) < rank_on_link(b, &all[i]);
    }
    for (uint32_t turn = 0; turn <= count; turn++)
        for (uint32_t i = 0; i < count; i++)
            if (round[i] == turn)
                order[placed++] = (uint8_t)i;
}

void calls_add_routine(const struct builder *b)
{
    uint8_t order[MUSTER_CALL_KINDS] = {0};
    find_order(b, order);
    for (uint32_t position = 1; position <= MUSTER_CALL_POSITIONS; position++)
        for (uint32_t i = 0; i < b->seen->call_count; i++)
            add_position(b, &b->seen->call[order[i]], position);
}

/* ---- first calls ---- */

/* Its steps are the calls of the link that are part of it, in their order. */
static void add_handshake(const struct builder *b, const struct muster_call_kind *first)
{
    struct muster_matrix *m = b->m;
    struct muster_matrix_row row = calls_row_of(b, first);
    const struct plan_scalar label =
        plan_format("%s:%u, the handshake", name_link(b, first).text, first->port);
    if (rows_have(m, label.text))
        return;
    const bool recurs = calls_is_routine(b, first) &&
                        first->count >= ROUTINE_COUNT * muster_member_set_count(first->callers);
    row.timing = recurs ? MUSTER_RARELY : MUSTER_AT_START;
    row.first_step = (uint8_t)m->step_count;
    row.stays_open = false;
    FOR_EACH_CALL (b) {
        if (!shares_link(b, c, first) || !is_handshake(b, c))
            continue;
        row.gets_reply |= c->gets_reply;
        m->left_out += m->step_count == MUSTER_MATRIX_STEPS;
        if (m->step_count < MUSTER_MATRIX_STEPS)
            memcpy(m->step[m->step_count++], c->name, sizeof c->name);
    }
    row.steps = (uint8_t)(m->step_count - row.first_step);
    if (row.steps > 0 && (row.timing == MUSTER_RARELY || rows_may_hit(b, first->node)))
        rows_add(b, row, label.text);
}

void calls_add_first(const struct builder *b)
{
    FOR_EACH_CALL (b) {
        struct muster_matrix_row row = calls_row_of(b, c);
        row.timing = MUSTER_AT_START;
        row.recurs = calls_is_routine(b, c);
        row.opens = c->openings > 0 && !(row.opens && row.recurs); /* that has its own row */
        if (row.is_load || !is_relevant(b, c))
            continue;
        if (is_handshake(b, c))
            add_handshake(b, c);
        else if (!row.is_minor && rows_may_hit(b, c->node) && (!row.recurs || c->count > 1))
            rows_add(b, row, plan_format("%s, the first", calls_label_of(b, c).text).text);
    }
}
