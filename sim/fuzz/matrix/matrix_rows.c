/* SPDX-License-Identifier: Apache-2.0 */
/* Derives the rows of a matrix from what runs show, and gives each its cells: see matrix.h. */
#include "sim/fuzz/deployment.h"
#include "sim/fuzz/matrix/matrix_builder.h"

#include "core/base/crc32c.h"
#include "sim/history/workload.h"
#include "sim/world/observe/event_filter.h"
#include "sim/world/scenario_hash.h"

#define ACTION_LABEL "the action "
#define CAUSES_MAX   3 /* with more faults in a run, it is unclear which has caused what */

/* ---- cells ---- */

static uint32_t fault_of(const struct muster_column *column, const struct muster_matrix_row *row)
{
    const bool hits_store = row->kind == MUSTER_ROW_NODES
                                ? row->node == MUSTER_PEER_STORE
                                : row->kind == MUSTER_ROW_LINK && row->peer == MUSTER_PEER_STORE;
    if (hits_store && column->fault == MUSTER_FAULT_RESET)
        return MUSTER_FAULT_STORE_RESET;
    return hits_store && column->fault == MUSTER_FAULT_CRASH ? MUSTER_FAULT_STORE_CRASH
                                                             : column->fault;
}

/* As a column_check, for the kind of fault. */
static struct plan_scalar check_fault(const struct builder *b, const struct muster_matrix_row *row,
                                      uint32_t fault)
{
    const char *name = muster_fault_names[fault];
    for (uint32_t i = 0; i < MUSTER_PLAN_REASONS; i++) {
        const struct muster_left_out *x = &b->left_out[i];
        if (!(x->faults >> fault & 1) || !x->key)
            continue;
        if (strcmp(x->key, "without") == 0)
            return plan_format("remove %s from `fuzz.without`", name);
        if (strcmp(x->key, MUSTER_OTHER_FAULTS) == 0)
            return plan_format("add %s to `fuzz.often`", name);
        const bool names_server = strcmp(x->key, "proxied") == 0;
        return plan_format("fuzz: {%s: [%s]}", x->key,
                           names_server ? plan_name_kind(b->a.f, row->peer).text : name);
    }
    return (struct plan_scalar){COLUMN_UNSUITED};
}

static struct plan_scalar why_skipped(const struct muster_plan_frame *f, uint32_t pattern)
{
    const char *name = muster_patterns[pattern].name;
    if (muster_fault_list_has_pattern(muster_doc_get(f->scenario->root, "fuzz"), "without", name))
        return plan_format("remove %s from `fuzz.without`", name);
    return muster_patterns_left_out(f, (struct muster_skipped){0}).pattern[pattern]
               ? plan_format("add %s to `fuzz.often`", name)
               : plan_format("remove --skip-strategy");
}

/* Returns false if the cell is on. Otherwise *ret is as from a column_check. */
static bool is_off(const struct builder *b, const struct muster_matrix_row *row, uint32_t pattern,
                   struct plan_scalar *ret)
{
    const struct muster_column *column = &muster_patterns[pattern].column;
    const struct muster_plan_frame *f = b->a.f;
    const uint32_t fault = fault_of(column, row);
    if (muster_row_has_drills(row->kind) && (*ret = column_drill_obstacle(&b->a, column)).text[0])
        return true;
    const char *obstacle = column->check ? column->check(&b->a, row) : NULL;
    const muster_fault_set allowed = f->base->allowed | (f->bounds.kinds & FAULT(EXEC));
    if (obstacle)
        *ret = plan_format("%s", obstacle);
    else if (!(allowed & (muster_fault_only(fault) | column->others)))
        *ret = check_fault(b, row, fault);
    else if (fault == MUSTER_FAULT_ANSWER &&
             !muster_member_set_has(muster_proxied_nodes(f->scenario), row->peer))
        *ret = plan_format("add %s to `fuzz.proxied`", plan_name_kind(f, row->peer).text);
    else if (column->loses_power && !(f->crash_variants & MUSTER_CRASH_POWER_LOSS))
        *ret = plan_format("allow power_loss in `fuzz`");
    else if (f->bounds.low > 1)
        *ret = plan_format("fuzz: {count: 1..%u}", (unsigned)f->bounds.high);
    else if (b->m->skipped.pattern[pattern])
        *ret = why_skipped(f, pattern);
    else
        return false;
    return true;
}

/* Cells that can share a run mostly stay together. */
static bool is_own(const struct builder *b, const struct muster_matrix_cell *c)
{
    const uint32_t shared = muster_patterns[c->pattern].column.shared;
    const uint32_t batch = shared == COLUMN_BY_ROW ? c->row
                                                   : c->pattern + c->row / (shared ? shared : 1);
    return b->is_own || batch % b->m->shards == b->m->shard;
}

/* An edit may rename a finding's call, so the search around it tries its fault on all calls. */
static bool is_fault_of_finding(const struct muster_scenario *s, const struct muster_column *column)
{
    for (const struct muster_entry *e = s->timeline; e < s->timeline + s->entry_count; e++) {
        const struct muster_doc *reply = muster_doc_get(muster_entry_item(s, e), "reply");
        if (column->rows == MUSTER_ROW_CALL && e->filter && e->filter->calls &&
            muster_fault_of(e) == column->fault &&
            (!column->how || (reply && strcmp(reply->text, column->how) == 0)))
            return true;
    }
    return false;
}

static uint8_t tier_of(const struct muster_column *column, const struct muster_matrix_row *row)
{
    if (column->tier[row->is_secondary] == MUSTER_LAST)
        return MUSTER_LAST;
    if (column->check == check_http && row->is_load && !row->is_secondary)
        return MUSTER_ROUTINE; /* only the workload would meet the errors */
    const bool is_rare =
        (row->timing != MUSTER_ROUTINELY && row->kind != MUSTER_ROW_ACTION) || row->is_minor;
    /* A connection that lasts is opened only once. */
    const bool needs_start = column->check == check_silent_server && row->timing == MUSTER_AT_START;
    return is_rare && !needs_start ? MUSTER_RARE : column->tier[row->is_secondary];
}

/* A kill costs a restart, so a name that repeats gets only one at first. */
static bool comes_first(const struct muster_column *column, const struct muster_matrix_row *row)
{
    return row->comes_first && column->opens &&
           !(row->is_repeat && column->add == add_caller_fault);
}

static void add_cell(const struct builder *b, uint32_t index, uint32_t pattern)
{
    const struct muster_scenario *finding = b->a.f->finding;
    if (finding && !is_fault_of_finding(finding, &muster_patterns[pattern].column))
        return;
    struct muster_matrix *m = b->m;
    const struct muster_matrix_row *row = &m->row[index];
    struct muster_matrix_cell c = {.row = (uint16_t)index, .pattern = (uint8_t)pattern};
    const struct muster_matrix_cell *earlier =
        m->earlier ? muster_matrix_find(m->earlier, row->label, pattern) : NULL;
    struct plan_scalar enable = {""};
    c.comes_first = !finding && comes_first(&muster_patterns[pattern].column, row);
    const bool is_asked = finding || muster_pattern_is_wanted(b->a.f, pattern);
    c.tier = c.comes_first || (is_asked && row->timing <= MUSTER_RARELY)
                 ? MUSTER_OPENING
                 : tier_of(&muster_patterns[pattern].column, row);
    c.state = is_own(b, &c) ? MUSTER_CELL_DUE : MUSTER_CELL_ELSEWHERE;
    if (is_off(b, row, pattern, &enable))
        c.state = MUSTER_CELL_OFF;
    if (c.state == MUSTER_CELL_OFF && !enable.text[0])
        return;
    (void)snprintf(c.enable, sizeof c.enable, "%.95s", enable.text);
    c.tried_in = earlier ? earlier->tried_in : 0;
    c.is_of_first_pass = c.tier == MUSTER_OPENING && c.state != MUSTER_CELL_OFF && c.tried_in == 0;
    if (earlier && c.state == MUSTER_CELL_DUE && m->earlier->baseline == m->baseline &&
        earlier->state >= MUSTER_CELL_UNJUDGED && earlier->state != MUSTER_CELL_FAILED) {
        c.state = earlier->state; /* its shard was interrupted */
        c.repeat = earlier->repeat;
        memcpy(c.enable, earlier->enable, sizeof c.enable);
    } else if (row->kind == MUSTER_ROW_ACTION && c.state == MUSTER_CELL_DUE && !earlier) {
        c.state = MUSTER_CELL_NO_EFFECT; /* until a run starts the action */
    }
    m->cell[m->cell_count++] = c;
}

/* ---- rows ---- */

bool rows_have(const struct muster_matrix *m, const char *label)
{
    for (uint32_t i = 0; i < m->row_count; i++)
        if (strncmp(m->row[i].label, label, sizeof m->row[i].label - 1) == 0)
            return true;
    return false;
}

void rows_add(const struct builder *b, struct muster_matrix_row row, const char *label)
{
    struct muster_matrix *m = b->m;
    if (rows_have(m, label))
        return;
    if (m->row_count == MUSTER_MATRIX_ROWS ||
        m->cell_count + muster_pattern_count > MUSTER_MATRIX_CELLS) {
        m->left_out += muster_key_set_add(&m->misfits, muster_crc32c(0, label, strlen(label)));
        return;
    }
    (void)snprintf(row.label, sizeof row.label, "%.159s", label);
    m->row[m->row_count++] = row;
    for (uint32_t i = MUSTER_PATTERN_FIRST; i < muster_pattern_count; i++)
        if (muster_patterns[i].column.rows == row.kind)
            add_cell(b, m->row_count - 1, i);
}

bool rows_may_hit(const struct builder *b, uint32_t node)
{
    return node == MUSTER_PEER_STORE || muster_member_set_has(plan_members(b->a.f), node);
}

/* A cluster that reports no leader often starts with its first node as that. */
static void add_leader(const struct builder *b)
{
    const struct muster_plan_frame *f = b->a.f;
    struct muster_matrix_row row = {.kind = MUSTER_ROW_LEADER, .node = f->baseline->leader};
    if (f->baseline->has_leader && muster_member_set_count(plan_replicas(f, row.node)) > 1) {
        row.node = plan_has_roles(f) ? PLAN_LEADER : row.node;
        row.is_secondary = muster_member_set_has(b->m->dependencies, f->baseline->leader);
        rows_add(b, row, "the leader");
        return;
    }
    for (const struct muster_call_kind *c = b->seen->call; c < b->seen->call + b->seen->call_count;
         c++) {
        const struct muster_member_set kind = plan_replicas(f, c->node);
        if (!calls_is_routine(b, c) || !muster_member_set_has(kind, c->peer))
            continue;
        row.node = (uint16_t)muster_member_set_at(kind, 0);
        row.is_secondary = muster_member_set_has(b->m->dependencies, row.node);
        rows_add(b, row, plan_format("%s, in place of a leader", f->names[row.node]).text);
        return;
    }
}

/* Returns its row; null if that does not fit. */
static struct muster_matrix_row *add_action(const struct builder *b, const char *name)
{
    struct muster_matrix_row row = {.kind = MUSTER_ROW_ACTION, .timing = MUSTER_RARELY};
    const struct plan_scalar label = plan_format(ACTION_LABEL "%s", name);
    (void)snprintf(row.call, sizeof row.call, "%s", name);
    rows_add(b, row, label.text);
    for (struct muster_matrix_row *at = b->m->row; at < b->m->row + b->m->row_count; at++)
        if (strcmp(at->label, label.text) == 0)
            return at;
    return NULL;
}

/* The config names no action that only has the default command, but an earlier campaign may. */
static void add_drills(const struct builder *b, uint32_t service)
{
    const struct muster_matrix *earlier = b->m->earlier;
    const struct muster_matrix_row row = {.kind = MUSTER_ROW_DEPLOYMENT, .node = (uint16_t)service};
    rows_add(b, row, "the deployment");
    for (uint32_t i = 0; i < b->seen->action_count; i++)
        (void)add_action(b, b->seen->action[i].name);
    for (uint32_t i = 0; earlier && i < earlier->row_count; i++)
        if (earlier->row[i].kind == MUSTER_ROW_ACTION &&
            strncmp(earlier->row[i].label, ACTION_LABEL, strlen(ACTION_LABEL)) == 0)
            (void)add_action(b, earlier->row[i].label + strlen(ACTION_LABEL));
}

static void add_nodes(const struct builder *b)
{
    const struct muster_plan_frame *f = b->a.f;
    const uint32_t service = aim_find_busiest_service(&b->a);
    if (muster_member_set_count(plan_daemons(f)) > 0)
        add_drills(b, service == MUSTER_NOBODY ? 0 : service);
    if (service == MUSTER_NOBODY)
        add_leader(b);
    for (uint32_t node = 0; node < f->members; node++) {
        const struct muster_matrix_row row = {
            .kind = MUSTER_ROW_NODES,
            .is_secondary = muster_member_set_has(b->m->dependencies, node),
            .is_load = plan_is_idle(f, node),
            .node = (uint16_t)node};
        if (rows_may_hit(b, node))
            rows_add(b, row, plan_name_kind(f, node).text);
    }
    for (uint32_t i = 0; i < b->seen->call_count; i++) {
        struct muster_matrix_row row = {.kind = MUSTER_ROW_NODES,
                                        .is_secondary = true,
                                        .node = MUSTER_PEER_STORE,
                                        .peer = b->seen->call[i].node};
        if (b->seen->call[i].peer != MUSTER_PEER_STORE)
            continue;
        for (row.master = 1; row.master <= f->scenario->store.masters; row.master++)
            if (f->scenario->store.masters > 1)
                rows_add(b, row, plan_format("master.%u", row.master).text);
        row.master = 0;
        rows_add(b, row, "store");
    }
}

static struct plan_scalar name_site(const struct builder *b, const struct muster_occurrence *o)
{
    return plan_format("%s: %s %s", plan_name_kind(b->a.f, o->node).text,
                       o->kind == MUSTER_EVENT_FILE_TRUNCATED ? "truncate" : aim_call_of(o->kind),
                       o->path);
}

static struct muster_matrix_row row_of_site(const struct builder *b, struct muster_file_site site)
{
    const uint32_t node = site.op.sample.node;
    const bool is_of_dependency = muster_member_set_has(b->m->dependencies, node);
    return (struct muster_matrix_row){.kind = MUSTER_ROW_FILE,
                                      .is_secondary = is_of_dependency,
                                      .node = (uint16_t)node,
                                      .site = site};
}

static bool can_hit_site(const struct builder *b, const struct muster_operation *op)
{
    return op->family == MUSTER_FAMILY_FILE && aim_call_of(op->sample.kind) &&
           muster_member_set_count(aim_performers(&b->a, op)) > 0;
}

/* Several places in the code may do the same to a file. */
static void add_site(const struct builder *b, const struct muster_file_site *site)
{
    struct muster_matrix_row row = row_of_site(b, *site);
    if (!can_hit_site(b, &site->op))
        return;
    const struct plan_scalar name = name_site(b, &site->op.sample);
    struct plan_scalar label = name;
    for (unsigned place = 2; rows_have(b->m, label.text); place++)
        label = plan_format("%.140s, place %u", name.text, place);
    row.timing = site->op.count >= ROUTINE_COUNT ? MUSTER_ROUTINELY : MUSTER_RARELY;
    rows_add(b, row, label.text);
}

static void open_builder(struct builder *b, struct muster_matrix *m,
                         const struct muster_plan_frame *f, const struct muster_guide *g,
                         const struct muster_operations *seen)
{
    *b = (struct builder){m, aim_of(f->base, f, g, &b->random), seen};
    muster_plan_left_out(f->scenario, b->left_out);
}

void muster_matrix_open(struct muster_matrix *m, const struct muster_plan_frame *f,
                        const struct muster_guide *g, const struct muster_operations *seen)
{
    struct builder b;
    assert(!m->is_open && m->shard < m->shards);
    m->is_open = true;
    m->left_out = (uint32_t)(muster_time_since(seen->calls_seen, seen->call_count) +
                             muster_time_since(seen->late_sites, seen->site_count));
    m->campaign = 1;
    for (uint32_t i = 0; m->earlier && i < m->earlier->cell_count; i++)
        m->campaign = (uint32_t)muster_time_max(m->campaign, m->earlier->cell[i].tried_in + 1ULL);
    open_builder(&b, m, f, g, seen);
    m->dependencies = calls_find_dependencies(&b);
    calls_add_links(&b);
    add_nodes(&b);
    calls_add_routine(&b);
    for (uint32_t i = 0; i < g->routine.site_count; i++)
        add_site(&b, &g->routine.site[i]);
    calls_add_first(&b);
}

/* ---- after a fault ---- */

static bool has_plain_faults(const struct aim *a, const struct muster_plan *p)
{
    for (const struct muster_plan_entry *e = p->entry; e < p->entry + p->count; e++)
        if (e->when.event != 0 || e->count > 1 || e->early || plan_is_held(e) ||
            e->lasts > a->span / 2 || e->fault == MUSTER_FAULT_EXEC)
            return false;
    return p->count > 0 && p->count <= CAUSES_MAX;
}

/* Blames the latest entry that began before `at`. */
static void add_reaction(const struct builder *b, const struct muster_plan *p, muster_time at,
                         struct muster_matrix_row row, const char *name)
{
    const struct plan_scalar label = plan_format("%s, after a fault", name);
    if (rows_have(b->m, name) || rows_have(b->m, plan_format("%s, the first", name).text) ||
        rows_have(b->m, plan_format("%s [1]", name).text))
        return;
    row.timing = MUSTER_AFTER_CAUSE;
    for (uint32_t i = 0; i < p->count && p->entry[i].when.at <= at; i++)
        row.cause = p->entry[i];
    if (row.cause.fault != MUSTER_FAULT_NONE)
        rows_add(b, row, label.text);
}

/* The plan has a single failure, after which the action has started at this time. */
static void learn_action(const struct builder *b, const struct muster_plan *p, const char *name,
                         muster_time started)
{
    struct muster_matrix *m = b->m;
    struct muster_matrix_row *row = add_action(b, name);
    const struct muster_plan_entry *e = &p->entry[0];
    const bool is_soon = started < e->when.at + b->a.span / 2 &&
                         (e->lasts == 0 || started < e->when.at + e->lasts);
    if (!row)
        return;
    if (row->cause.fault == MUSTER_FAULT_NONE ||
        (is_soon && (row->timing != MUSTER_ROUTINELY || column_prefers_cause(&b->a, e)))) {
        row->cause = *e;
        row->timing = is_soon ? MUSTER_ROUTINELY : MUSTER_RARELY;
    }
    for (struct muster_matrix_cell *c = m->cell; c < m->cell + m->cell_count; c++)
        if (&m->row[c->row] == row && c->state == MUSTER_CELL_NO_EFFECT && !c->is_retry)
            c->state = MUSTER_CELL_DUE;
}

static void learn_actions(const struct builder *b, const struct muster_plan *p)
{
    if (p->count != 1 || p->entry[0].when.event != 0 || p->entry[0].count > 1 ||
        !plan_fault_lasts(p->entry[0].fault) || aim_find_busiest_service(&b->a) == MUSTER_NOBODY)
        return;
    for (uint32_t i = 0; i < b->seen->action_count; i++)
        if (b->seen->action[i].started > 0)
            learn_action(b, p, b->seen->action[i].name, b->seen->action[i].started);
}

uint32_t muster_matrix_learn(struct muster_matrix *m, const struct muster_plan_frame *f,
                             const struct muster_guide *g, const struct muster_plan *p,
                             const struct muster_operations *seen)
{
    const uint32_t before = m->row_count;
    struct builder b;
    assert(m->is_open);
    open_builder(&b, m, f, g, seen);
    b.is_own = true;
    learn_actions(&b, p);
    if (!has_plain_faults(&b.a, p))
        return m->row_count - before;
    for (const struct muster_call_kind *c = seen->call; c < seen->call + seen->call_count; c++)
        if (rows_may_hit(&b, c->node) && !calls_only_runs_commands(f, c->node) &&
            !calls_row_of(&b, c).is_minor)
            add_reaction(&b, p, c->first, calls_row_of(&b, c), calls_label_of(&b, c).text);
    for (const struct muster_operation *op = seen->at; op < seen->at + seen->count; op++)
        if (op->phase != MUSTER_BEFORE_FAULTS && op->sample.then == 0 && can_hit_site(&b, op))
            add_reaction(&b, p, op->sample.after, row_of_site(&b, (struct muster_file_site){*op}),
                         name_site(&b, &op->sample).text);
    return m->row_count - before;
}
