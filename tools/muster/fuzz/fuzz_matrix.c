/* SPDX-License-Identifier: Apache-2.0 */
/* Reports the fault matrix of each scenario, so that users see what a pass covers. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "config/yaml/inert_text.h"
#include "sim/os/external_tool.h"
#include "sim/runner/run_costs.h"

#include <inttypes.h>

/* The first word is the state in JSON. */
static const struct {
    const char *name, *text;
} states[MUSTER_CELL_STATES] = {
    [MUSTER_CELL_ELSEWHERE] = {"not_run", "in another shard"},
    [MUSTER_CELL_DUE] = {"not_run", "not run"},
    [MUSTER_CELL_RUNNING] = {"not_run", "not run"},
    [MUSTER_CELL_OFF] = {"off", "off"},
    [MUSTER_CELL_NO_EFFECT] = {"not_run",
                               "not run, because the fault had no effect or was not judged"},
    [MUSTER_CELL_UNJUDGED] = {"not_judged", "not judged"},
    [MUSTER_CELL_PASSED] = {"passed", "passed"},
    [MUSTER_CELL_FAILED] = {"failed", "failed"},
};

struct progress {
    struct muster_matrix_totals totals;
    uint32_t done, due, total; /* cells; those that are off do not count */
    muster_dur cpu_left;       /* 0: nothing is due, or it is not known */
};

/* Patterns differ in cost, so each has its own mean once it has run. A stopped input has only shown
 * a part of its cost, which is taken for half. */
static muster_dur estimate_rest(const struct muster_fuzz *x, const struct muster_matrix *m,
                                const struct muster_matrix_totals *totals)
{
    muster_dur spent = 0, rest = 0;
    uint64_t runs = 0;
    for (uint32_t i = 0; i < MUSTER_PATTERNS_MAX; i++) {
        spent += x->patterns[i].cpu;
        runs += x->patterns[i].runs;
    }
    if (m->share == 0 || runs == 0)
        return 0;
    const muster_dur mean = spent / runs;
    for (uint32_t i = 0; i < MUSTER_PATTERNS_MAX; i++) {
        const struct muster_pattern_totals *own = &x->patterns[i];
        rest += totals->left_of[i] * (own->runs > 0 ? own->cpu / own->runs : mean);
    }
    if (x->postponed > 0)
        rest += x->postponed_cpu / x->postponed * 2 * totals->costly_left;
    /* The search and the other scenarios keep their share of the inputs meanwhile. */
    const uint64_t inputs = (uint64_t)totals->inputs_left * 100 / m->share * x->frame_count;
    return rest + muster_time_since(inputs, totals->inputs_left) * mean;
}

static struct progress progress_of(const struct muster_fuzz *x, const struct muster_matrix *m)
{
    struct progress p = {muster_matrix_total(m)};
    const uint32_t *cells = p.totals.cells;
    p.done = cells[MUSTER_CELL_PASSED] + cells[MUSTER_CELL_FAILED];
    p.due = cells[MUSTER_CELL_DUE] + cells[MUSTER_CELL_RUNNING];
    p.total = m->cell_count - cells[MUSTER_CELL_OFF];
    p.cpu_left = estimate_rest(x, m, &p.totals);
    return p;
}

/* Null for a campaign that has only run files. */
static const struct muster_matrix *find_matrix(const struct muster_fuzz_command *c, uint32_t frame)
{
    const struct muster_matrix *m = muster_fuzz_matrix_of(&c->campaign.frames[frame]);
    const bool has_searched = c->campaign.runs > 0 && !muster_fuzz_only_merges(c);
    return m && m->cell_count > 0 && (has_searched || c->shard_count > 0) ? m : NULL;
}

/* The file of the finding, new or known, that a cell has failed with; "" if there is none. */
static const char *find_path(const struct muster_fuzz *x, uint32_t frame,
                             const struct muster_matrix_cell *cell)
{
    for (uint32_t i = 0; i < x->finding_count; i++) {
        const struct muster_fuzz_finding *f = &x->findings[i];
        if (f->frame != frame || muster_fuzz_symptom_hash(f->symptom) != cell->symptom)
            continue;
        const struct muster_fuzz_finding *first = f->same ? &x->findings[f->same - 1] : f;
        return first->known ? first->known->path : first->path[0] ? first->path : first->aside;
    }
    for (uint32_t i = 0; i < x->known_count; i++)
        if (muster_fuzz_symptom_hash(x->known[i].key.symptom) == cell->symptom &&
            muster_fuzz_known_is_of_frame(x, &x->known[i], frame))
            return x->known[i].path;
    return "";
}

/* ---- text ---- */

static void print_count(uint32_t count, const char *what)
{
    if (count > 0)
        printf(", %" PRIu32 " %s", count, what);
}

static bool is_column(uint32_t pattern, const char *name)
{
    return strcmp(muster_patterns[pattern].name, name) == 0;
}

/* Those that are off in every row. The default column `silent_server` has the same fault as
 * `no_reply`, for a new connection. */
static void print_columns_off(const char *name, const struct muster_matrix *m)
{
    bool is_off[MUSTER_PATTERNS_MAX] = {false}, is_on[MUSTER_PATTERNS_MAX] = {false};
    bool has_silent_server = false;
    uint32_t count = 0;
    for (const struct muster_matrix_cell *c = m->cell; c < m->cell + m->cell_count; c++) {
        is_off[c->pattern] |= c->state == MUSTER_CELL_OFF;
        is_on[c->pattern] |= c->state != MUSTER_CELL_OFF;
        has_silent_server |= c->state != MUSTER_CELL_OFF && is_column(c->pattern, "silent_server");
    }
    muster_fault_set named = 0; /* the name of a kind stands for all of its columns */
    for (uint32_t i = 0; i < muster_pattern_count; i++) {
        const uint32_t fault = muster_patterns[i].column.fault;
        if (!is_off[i] || is_on[i] || (named & muster_fault_only(fault)))
            continue;
        named |= is_column(i, muster_fault_names[fault]) ? muster_fault_only(fault) : 0;
        if (count++ == 0)
            muster_inert_printf(stdout, "%s: faults that are turned off:", name);
        printf("%s %s%s", count > 1 ? "," : "", muster_patterns[i].name,
               has_silent_server && is_column(i, "no_reply") ? " (on open connections)" : "");
    }
    fputs(count > 0 ? "\n" : "", stdout);
}

static void print_progress(const struct muster_fuzz *x, const char *name,
                           const struct muster_matrix *m)
{
    const struct progress p = progress_of(x, m);
    const uint64_t seconds = p.cpu_left / MUSTER_SECOND + 1;
    print_columns_off(name, m);
    if (p.totals.first_pass_left > 0)
        muster_inert_printf(stdout,
                            "%s: first pass: incomplete, with %" PRIu32 " of the %" PRIu32
                            " likeliest faults left\n",
                            name, p.totals.first_pass_left, p.totals.first_pass);
    else if (p.totals.first_pass > 0)
        muster_inert_printf(stdout, "%s: first pass: complete, so %s likeliest faults were tried\n",
                            name, p.totals.cells[MUSTER_CELL_ELSEWHERE] ? "this shard's" : "the");
    muster_inert_printf(stdout, "%s: planned faults: %" PRIu32 " of %" PRIu32 " tried", name,
                        p.done, p.total);
    print_count(p.totals.cells[MUSTER_CELL_FAILED], "failed");
    print_count(p.totals.cells[MUSTER_CELL_UNJUDGED], "not judged");
    print_count(p.totals.cells[MUSTER_CELL_NO_EFFECT], "without effect");
    print_count(p.totals.cells[MUSTER_CELL_ELSEWHERE], "in other shards");
    print_count(m->left_out, "calls or files left out for lack of room");
    print_count(p.totals.earlier, "tried only by earlier campaigns");
    if (p.cpu_left > 0)
        printf("; the rest needs about %" PRIu64 " %s of CPU time",
               seconds < 120 ? seconds : (seconds + 30) / 60, seconds < 120 ? "s" : "min");
    else if (p.due > 0)
        printf("; the rest needs about %" PRIu32 " runs", p.totals.inputs_left);
    putchar('\n');
}

/* Cells with the same text share a line. */
static const char *describe(const struct muster_fuzz *x, uint32_t frame,
                            const struct muster_matrix_cell *cell, struct muster_memory *memory)
{
    const char *detail = cell->state == MUSTER_CELL_FAILED ? find_path(x, frame, cell)
                                                           : cell->enable;
    return muster_tool_format(memory, "%s%s%s%s", states[cell->state].text, detail[0] ? " (" : "",
                              detail, detail[0] ? ")" : "");
}

static void print_row(const struct muster_fuzz *x, uint32_t frame, const struct muster_matrix *m,
                      uint32_t row)
{
    struct muster_memory memory = {0};
    const char *texts[MUSTER_PATTERNS_MAX] = {NULL};
    bool has_cells = false;
    for (const struct muster_matrix_cell *cell = m->cell; cell < m->cell + m->cell_count; cell++) {
        if (cell->row == row)
            texts[cell->pattern] = describe(x, frame, cell, &memory);
        has_cells |= cell->row == row;
    }
    if (has_cells)
        muster_inert_printf(stdout, "  %s\n", m->row[row].label);
    for (uint32_t i = 0; i < muster_pattern_count; i++) {
        const char *text = texts[i];
        if (!text)
            continue;
        muster_inert_printf(stdout, "    %s:", text);
        for (uint32_t k = i; k < muster_pattern_count; k++) {
            if (!texts[k] || strcmp(texts[k], text) != 0)
                continue;
            printf(" %s", muster_patterns[k].name);
            texts[k] = NULL;
        }
        putchar('\n');
    }
    muster_memory_free(&memory);
}

static void print_drill(const struct muster_fuzz *x, uint32_t frame, const struct muster_matrix *m,
                        const struct muster_matrix_cell *cell)
{
    const struct muster_matrix_row *row = &m->row[cell->row];
    const bool is_action = row->kind == MUSTER_ROW_ACTION;
    const bool has_run = cell->state >= MUSTER_CELL_UNJUDGED;
    const char *summary = muster_patterns[cell->pattern].summary;
    const char *action = is_action ? strstr(summary, "the action") : NULL;
    const char *detail = cell->state == MUSTER_CELL_FAILED ? find_path(x, frame, cell)
                                                           : cell->enable;
    if (cell->state == MUSTER_CELL_NO_EFFECT)
        detail = is_action ? "no passing run has started it"
                           : "the fault had no effect or was not judged";
    else if (cell->state == MUSTER_CELL_ELSEWHERE)
        detail = states[cell->state].text;
    muster_inert_printf(stdout, "  %-10s %.*s%s%s%s%s%s\n",
                        has_run ? states[cell->state].text : "not run",
                        (int)(action ? (size_t)(action - summary) : strlen(summary)), summary,
                        action ? row->label : "", action ? action + strlen("the action") : "",
                        detail[0] ? " (" : "", detail, detail[0] ? ")" : "");
}

/* A drill that has passed, or has had no turn, needs no attention. */
static void print_drills(const struct muster_fuzz_command *c, uint32_t frame,
                         const struct muster_matrix *m)
{
    const struct muster_matrix_cell *const end = m->cell + m->cell_count;
    unsigned count = 0, passed = 0, waiting = 0;
    for (const struct muster_matrix_cell *cell = m->cell; cell < end; cell++) {
        const bool is_drill = muster_row_has_drills(m->row[cell->row].kind);
        count += is_drill;
        passed += is_drill && cell->state == MUSTER_CELL_PASSED;
        waiting += is_drill && cell->state <= MUSTER_CELL_OFF;
    }
    if (count > 0)
        muster_inert_printf(stdout,
                            "%s: drills: the rules handled %u of %u staged incidents; "
                            "%u more can be staged\n",
                            muster_fuzz_label(&c->campaign, frame), passed, count - waiting,
                            waiting);
    for (const struct muster_matrix_cell *cell = m->cell; cell < end; cell++)
        if (muster_row_has_drills(m->row[cell->row].kind) &&
            (c->verbose || (cell->state >= MUSTER_CELL_OFF && cell->state != MUSTER_CELL_PASSED)))
            print_drill(&c->campaign, frame, m, cell);
}

void muster_fuzz_print_matrices(const struct muster_fuzz_command *c)
{
    const struct muster_fuzz *x = &c->campaign;
    for (uint32_t frame = 0; frame < x->frame_count; frame++) {
        const struct muster_matrix *m = find_matrix(c, frame);
        if (!m)
            continue;
        print_drills(c, frame, m);
        print_progress(x, muster_fuzz_label(x, frame), m);
        for (uint32_t kind = 0; c->verbose && kind < MUSTER_ROW_KINDS; kind++)
            for (uint32_t row = 0; row < m->row_count; row++)
                if (m->row[row].kind == kind)
                    print_row(x, frame, m, row);
    }
}

/* ---- JSON ---- */

static json_t *cell_json(const struct muster_fuzz *x, uint32_t frame,
                         const struct muster_matrix_cell *cell)
{
    json_t *o = json_object();
    muster_json_put_text(o, "column", muster_patterns[cell->pattern].name);
    muster_json_put_text(o, "state", states[cell->state].name);
    if (cell->state >= MUSTER_CELL_UNJUDGED && cell->input > 0)
        muster_json_put_integer(o, "input", cell->input);
    if (cell->tried_in > 0 && cell->state == MUSTER_CELL_DUE)
        muster_json_put(o, "earlier", json_true());
    if (cell->state == MUSTER_CELL_NO_EFFECT)
        muster_json_put_text(o, "reason", "no_effect");
    if (cell->state == MUSTER_CELL_ELSEWHERE)
        muster_json_put_text(o, "reason", "other_shard");
    muster_json_put_if_any(o, cell->state == MUSTER_CELL_UNJUDGED ? "reason" : "enable",
                           cell->enable);
    if (cell->state == MUSTER_CELL_FAILED)
        muster_json_put_if_any(o, "finding", find_path(x, frame, cell));
    return o;
}

/* A row without cells is left out. */
static json_t *rows_json(const struct muster_fuzz *x, uint32_t frame, const struct muster_matrix *m)
{
    json_t *rows = json_array();
    for (uint32_t row = 0; row < m->row_count; row++) {
        json_t *cells = NULL;
        for (const struct muster_matrix_cell *c = m->cell; c < m->cell + m->cell_count; c++) {
            if (c->row != row)
                continue;
            if (!cells) {
                json_t *o = muster_json_put(rows, NULL, json_object());
                muster_json_put_text(o, "kind", muster_row_kind_names[m->row[row].kind]);
                muster_json_put_if_any(o, "label", m->row[row].label);
                cells = muster_json_put(o, "cells", json_array());
            }
            muster_json_put(cells, NULL, cell_json(x, frame, c));
        }
    }
    return rows;
}

static json_t *columns_json(void)
{
    json_t *columns = json_array();
    for (uint32_t i = 0; i < muster_pattern_count; i++) {
        const struct muster_pattern *p = &muster_patterns[i];
        if (p->column.rows == MUSTER_ROW_NONE)
            continue;
        json_t *o = muster_json_put(columns, NULL, json_object());
        muster_json_put_text(o, "name", p->name);
        muster_json_put_text(o, "kind", muster_row_kind_names[p->column.rows]);
        muster_json_put_if_any(o, "summary", p->summary);
    }
    return columns;
}

void muster_fuzz_write_matrices(json_t *object, const struct muster_fuzz_command *c)
{
    const struct muster_fuzz *x = &c->campaign;
    json_t *matrices = muster_json_put(object, "matrices", json_array());
    for (uint32_t frame = 0; frame < x->frame_count; frame++) {
        const struct muster_matrix *m = find_matrix(c, frame);
        if (!m)
            continue;
        const struct progress p = progress_of(x, m);
        json_t *o = muster_json_put(matrices, NULL, json_object());
        muster_json_put_integer(o, "done", p.done);
        muster_json_put_integer(o, "due", p.due);
        muster_json_put_integer(o, "total", p.total);
        muster_json_put_integer(o, "first_pass", p.totals.first_pass);
        muster_json_put_integer(o, "first_pass_left", p.totals.first_pass_left);
        muster_json_put_integer(o, "rows_left_out", m->left_out);
        muster_json_put_integer(o, "cpu_left_ns", p.cpu_left);
        muster_json_put_if_any(o, "scenario", muster_fuzz_label(x, frame));
        muster_json_put(o, "columns", columns_json());
        muster_json_put(o, "rows", rows_json(x, frame, m));
    }
}
