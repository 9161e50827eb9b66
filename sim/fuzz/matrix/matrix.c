/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the cells of a matrix into inputs, and judges them: see matrix.h.
 *
 * A cell begins in the tier that its column gives it (patterns.c), unless its call changes
 * something. Most bugs of a service are at such calls, so their cells in a column that `opens`
 * belong to the first pass. The outage of a dependency comes early too, because a client that gives
 * up is a common bug. A dependency is a server that one of the programs uses, and that the workload
 * does not address.
 *
 * The tier MUSTER_RARE has rare calls and file operations, first calls, a driver's own calls, and
 * calls that only follow a fault. A cell moves to a later tier if its fault has had no effect, if
 * it has shared a run that failed, or if a similar cell has failed. */
#include "sim/fuzz/matrix/columns.h"
#include "sim/fuzz/patterns.h"
#include "sim/fuzz/services.h"

#define SHARED_MAX  16
#define KILLS_MAX   2 /* of one caller among the first cells, because kills mask each other */
#define ROW_COLUMNS 3 /* that share a run, as COLUMN_BY_ROW */

static const struct muster_column *column_of(const struct muster_matrix_cell *c)
{
    return &muster_patterns[c->pattern].column;
}

/* ---- whose turn it is ---- */

/* The calls of the first pass are many, so their cells are packed more densely than others. */
static bool is_first(const struct muster_matrix_cell *c)
{
    return c->comes_first && c->tier == MUSTER_OPENING;
}

/* Less is sooner. Cells that earlier campaigns have tried wait for the others, and the latest of
 * them longest. Within a tier the columns take turns, so that a long one delays no other. */
static uint64_t urgency_of(const struct muster_strategy_turn *t, const struct muster_matrix_cell *c)
{
    const struct muster_matrix *m = t->frame->matrix;
    const bool is_drill = muster_row_has_drills(column_of(c)->rows);
    const bool is_costly = !plan_can_afford(t->guide, muster_patterns[c->pattern].cost);
    const uint64_t age = c->tried_in > 0 ? m->campaign - c->tried_in : UINT16_MAX;
    const uint64_t tiers = MUSTER_TIERS, tier = (is_costly ? tiers : c->tier) + c->repeat * tiers;
    const uint64_t turns = is_drill ? 0 : m->turns[c->tier][c->pattern];
    const uint64_t rank = c->is_costly ? UINT16_MAX : muster_time_since(UINT16_MAX - 1, age);
    return rank << 48 | tier << 42 | (uint64_t)!is_drill << 40 | turns << 8 | c->pattern;
}

struct muster_matrix_cell *muster_matrix_next(const struct muster_strategy_turn *t)
{
    struct muster_matrix *m = t->frame->matrix;
    struct muster_matrix_cell *next = NULL;
    for (struct muster_matrix_cell *c = m->cell; c < m->cell + m->cell_count; c++)
        if ((c->state == MUSTER_CELL_DUE || c->repeat == MUSTER_REPEAT_DUE) &&
            (!next || urgency_of(t, c) < urgency_of(t, next)))
            next = c;
    return next;
}

/* ---- making an input ---- */

static bool has_same_start(const struct muster_matrix_row *a, const struct muster_matrix_row *b)
{
    if (a->timing != b->timing)
        return false;
    if (a->timing == MUSTER_AFTER_CAUSE)
        return entry_same_keys(&a->cause, &b->cause);
    return a->timing != MUSTER_AT_START || a->node == b->node;
}

static bool can_share(const struct muster_matrix *m, const struct muster_matrix_cell *first,
                      const struct muster_matrix_cell *c)
{
    if (c == first || c->state != MUSTER_CELL_DUE || c->runs_alone || c->tier != first->tier ||
        c->is_retry != first->is_retry || c->tried_in != first->tried_in ||
        c->is_costly != first->is_costly)
        return false;
    if (column_of(first)->shared == COLUMN_BY_ROW)
        return c->row == first->row && column_of(c)->shared == COLUMN_BY_ROW;
    return c->pattern == first->pattern && has_same_start(&m->row[c->row], &m->row[first->row]);
}

static uint32_t most_shared(const struct muster_matrix_cell *c)
{
    const uint32_t shared = column_of(c)->shared;
    if (c->runs_alone || c->repeat || shared == 0)
        return 1;
    if (is_first(c) && column_of(c)->fault == MUSTER_FAULT_RESET)
        return SHARED_MAX;
    return shared == COLUMN_BY_ROW ? ROW_COLUMNS : shared;
}

static bool has_room_for(const struct muster_matrix *m, struct muster_matrix_cell *const *cells,
                         uint32_t count, const struct muster_matrix_cell *c)
{
    uint32_t kills = 0;
    for (uint32_t i = 0; i < count && is_first(c) && column_of(c)->fault == MUSTER_FAULT_CRASH; i++)
        kills += m->row[cells[i]->row].node == m->row[c->row].node;
    return count < most_shared(cells[0]) && kills < KILLS_MAX;
}

/* Makes a row's call or file operation occur, and returns from when it may. 0: the input has to
 * hit the first start instead. */
static muster_time provoke(const struct aim *a, const struct muster_matrix_row *row, bool is_retry)
{
    const muster_time at = a->from + draw_length(a->r, a->span / 32, a->span / 8);
    if (row->timing == MUSTER_ROUTINELY || row->timing == MUSTER_RARELY)
        return a->from + MUSTER_MICROSECOND;
    if (row->timing == MUSTER_AT_START && is_retry)
        return 0;
    const bool restarts = row->timing == MUSTER_AT_START;
    const struct plan_period period = {at, restarts ? a->p->pace / 4 : row->cause.lasts};
    struct muster_plan_entry *e =
        plan_next_entry(a->p, a->f, restarts ? MUSTER_FAULT_CRASH : row->cause.fault, period, a->r);
    if (!e)
        return 0;
    if (restarts)
        (void)ENTRY_SET(e, WORD("crash", a->f->names[row->node]), WORD("disk", "cached"));
    else
        e->keys = row->cause.keys;
    a->p->count++;
    return e->when.at + MUSTER_MICROSECOND;
}

/* False if none of its entries fits. */
static bool add_cell(struct muster_matrix *m, struct muster_matrix_cell *cell, struct cell_turn c)
{
    struct muster_plan *p = c.a->p;
    const uint32_t before = p->count;
    c.row = &m->row[cell->row];
    c.column = column_of(cell);
    c.column->add(&c);
    for (uint32_t i = before; i < p->count; i++)
        p->entry[i].cell = (uint16_t)(cell - m->cell + 1);
    if (p->count == before)
        return false;
    if (cell->repeat)
        cell->repeat = MUSTER_REPEAT_RUNNING;
    else
        cell->state = MUSTER_CELL_RUNNING;
    cell->input = p->seed;
    return true;
}

bool muster_matrix_generate(const struct muster_strategy_turn *t, struct muster_matrix_cell *first)
{
    struct muster_matrix *m = t->frame->matrix;
    struct muster_matrix_cell *cells[SHARED_MAX] = {first};
    struct muster_random r = plan_begin(t->plan, t->frame, t->seed);
    const struct aim a = aim_of(t->plan, t->frame, t->guide, &r);
    struct cell_turn turn = {.a = &a, .count = 1, .is_retry = first->is_retry};
    assert((first->state == MUSTER_CELL_DUE || first->repeat) && most_shared(first) <= SHARED_MAX);
    for (struct muster_matrix_cell *c = m->cell; c < m->cell + m->cell_count; c++)
        if (can_share(m, first, c) && has_room_for(m, cells, turn.count, c))
            cells[turn.count++] = c;
    /* A leak shows only after several faults, so the first cells repeat to fill their run. */
    const bool fills = most_shared(first) == SHARED_MAX && !first->is_retry &&
                       m->row[first->row].timing == MUSTER_ROUTINELY;
    for (uint32_t i = 0; fills && turn.count < SHARED_MAX; i++)
        cells[turn.count++] = cells[i];
    const muster_time provoked = provoke(&a, &m->row[first->row], first->is_retry);
    turn.at = provoked > 0 ? provoked : aim_first_start_time(&a);
    if (!add_cell(m, first, turn)) {
        first->state = first->repeat ? MUSTER_CELL_PASSED : MUSTER_CELL_NO_EFFECT;
        first->repeat = MUSTER_REPEAT_NONE;
        return false;
    }
    for (turn.index = 1; turn.index < turn.count; turn.index++)
        (void)add_cell(m, cells[turn.index], turn);
    if (provoked == 0)
        aim_allow_first_start(&a);
    m->turns[first->tier][first->pattern]++;
    return true;
}

/* ---- judging ---- */

/* An entry with a trigger is the point of its cell. The others only prepare or follow it. */
static bool took_effect(const struct muster_plan *p, uint32_t tag, uint64_t effective)
{
    uint64_t all = 0, aimed = 0;
    for (uint32_t i = 0; i < p->count; i++) {
        all |= (uint64_t)(p->entry[i].cell == tag) << i;
        aimed |= (uint64_t)(p->entry[i].when.event != 0) << i;
    }
    return effective & ((all & aimed) != 0 ? all & aimed : all);
}

static void postpone(struct muster_matrix_cell *c, uint32_t tiers)
{
    c->state = MUSTER_CELL_DUE;
    if (c->tier < MUSTER_RARE)
        c->tier = (uint8_t)muster_time_min(c->tier + tiers, MUSTER_RARE);
}

/* Other faults may have been in the way. A call of start-up may belong to the first start alone. */
static void retry(const struct muster_matrix *m, struct muster_matrix_cell *c)
{
    if (c->is_retry) {
        c->state = MUSTER_CELL_NO_EFFECT;
        return;
    }
    c->is_retry = true;
    c->state = MUSTER_CELL_DUE;
    if (is_first(c)) /* mostly its caller was still down, so it keeps its place */
        return;
    c->runs_alone |= m->row[c->row].timing == MUSTER_ROUTINELY;
    const uint8_t kind = m->row[c->row].kind;
    postpone(c, kind >= MUSTER_ROW_CALL ? MUSTER_TIERS : !muster_row_has_drills(kind));
}

/* The two ends of what a cell's fault breaks; twice the same for a fault of one node. */
static uint32_t target_of(const struct muster_matrix *m, const struct muster_matrix_cell *c)
{
    const struct muster_matrix_row *row = &m->row[c->row];
    const bool has_peer = row->kind == MUSTER_ROW_LINK || row->kind == MUSTER_ROW_CALL;
    const uint8_t fault = column_of(c)->fault;
    if (has_peer && fault != MUSTER_FAULT_CRASH && fault != MUSTER_FAULT_PAUSE)
        return (uint32_t)row->node << 16 | row->peer;
    const uint32_t node = row->kind == MUSTER_ROW_LINK ? row->peer : row->node;
    return node << 16 | node;
}

/* The same kind of fault on the same target would mostly show the same bug again. */
static void postpone_alike(struct muster_matrix *m, const struct muster_matrix_cell *failed)
{
    for (struct muster_matrix_cell *c = m->cell; c < m->cell + m->cell_count; c++)
        if (c->state == MUSTER_CELL_DUE && c->tier != MUSTER_OPENING &&
            column_of(c)->fault == column_of(failed)->fault &&
            column_of(c)->loses_power == column_of(failed)->loses_power &&
            target_of(m, c) == target_of(m, failed))
            c->tier = MUSTER_LAST;
}

void muster_matrix_judge(struct muster_matrix *m, const struct muster_plan *p,
                         struct muster_cell_result result)
{
    struct muster_matrix_cell *cells[SHARED_MAX];
    bool was_hit[SHARED_MAX];
    uint32_t count = 0, hits = 0;
    const bool has_doubt = !result.has_failed && result.doubt && result.doubt[0];
    for (uint32_t i = 0; i < m->cell_count; i++) {
        const struct muster_matrix_cell *c = &m->cell[i];
        if ((c->state != MUSTER_CELL_RUNNING && c->repeat != MUSTER_REPEAT_RUNNING) ||
            c->input != p->seed)
            continue;
        assert(count < SHARED_MAX);
        cells[count] = &m->cell[i];
        was_hit[count] = took_effect(p, i + 1, result.effective);
        hits += was_hit[count++];
    }
    for (uint32_t i = 0; i < count; i++) {
        struct muster_matrix_cell *c = cells[i];
        if (!was_hit[i] && c->repeat) {
            c->repeat = MUSTER_REPEAT_NONE;
        } else if (result.is_too_costly) {
            c->state = MUSTER_CELL_DUE;
            c->is_costly = true;
        } else if (!was_hit[i] && result.has_failed && hits > 0) {
            c->state = MUSTER_CELL_DUE; /* the run has ended before its fault */
        } else if (!was_hit[i]) {
            retry(m, c);
        } else if ((result.has_failed || has_doubt) && hits > 1) {
            c->runs_alone = true;
            postpone(c, 1); /* it would mostly show the same bug again */
        } else if (has_doubt) {
            c->state = MUSTER_CELL_UNJUDGED;
            (void)snprintf(c->enable, sizeof c->enable, "%s", result.doubt);
        } else if (!result.has_failed && column_why_unjudged(column_of(c), p, result.unjudged)[0]) {
            c->state = MUSTER_CELL_UNJUDGED;
            (void)snprintf(c->enable, sizeof c->enable, "%s",
                           column_why_unjudged(column_of(c), p, result.unjudged));
        } else {
            c->state = result.has_failed ? MUSTER_CELL_FAILED : MUSTER_CELL_PASSED;
            c->symptom = result.symptom;
            c->repeat = hits > 1 ? MUSTER_REPEAT_DUE : MUSTER_REPEAT_NONE;
            c->tier = hits > 1 && c->tier < MUSTER_RARE ? MUSTER_RARE : c->tier;
            if (result.has_failed)
                postpone_alike(m, c);
        }
    }
}

struct muster_matrix_totals muster_matrix_total(const struct muster_matrix *m)
{
    struct muster_matrix_totals totals = {0};
    uint32_t left[MUSTER_TIERS][MUSTER_PATTERNS_MAX][2] = {0};
    for (const struct muster_matrix_cell *c = m->cell; c < m->cell + m->cell_count; c++) {
        totals.cells[c->state]++;
        const bool counts =
            c->is_of_first_pass && !(m->is_open && c->state == MUSTER_CELL_ELSEWHERE);
        totals.first_pass += counts;
        totals.first_pass_left += counts && c->state <= MUSTER_CELL_RUNNING;
        totals.earlier += c->tried_in > 0 && c->state == MUSTER_CELL_DUE;
        const uint32_t batch = column_of(c)->shared == COLUMN_BY_ROW ? 0 : c->pattern;
        if ((c->state != MUSTER_CELL_DUE && c->state != MUSTER_CELL_RUNNING) ||
            left[c->tier][batch][c->runs_alone]++ % most_shared(c) != 0)
            continue;
        totals.inputs_left++;
        totals.costly_left += c->is_costly;
        totals.left_of[c->pattern] += !c->is_costly;
    }
    return totals;
}
