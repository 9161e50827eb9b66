/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the cells of a matrix: see matrix.h. A line has these fields, separated by tabs: "cell",
 * the scenario, the baseline's hash, the symptom, the state, the pattern, the kind of row, its
 * label, how to turn the cell on, the latest campaign that has tried it, and "first" for a cell of
 * the first pass. The last two are optional. */
#include "sim/fuzz/patterns.h"

#include <inttypes.h>

enum {
    TAG, SCENARIO, BASELINE, SYMPTOM, STATE, PATTERN, KIND, LABEL, ENABLE, TRIED_IN, PASS, FIELDS
};

const char *const muster_row_kind_names[MUSTER_ROW_KINDS + 1] = {
    "", "deployment", "action", "nodes", "leader", "link", "call", "file", NULL};

/* A cell that was running is due again. One that has passed may still have to repeat alone. */
enum { TO_REPEAT = MUSTER_CELL_STATES, UNKNOWN_STATE };
static const char *const state_names[UNKNOWN_STATE + 1] = {
    "elsewhere", "due", "due", "off", "no_effect", "not_judged",
    "passed", "failed", "passed_together", NULL};

const struct muster_matrix_cell *muster_matrix_find(const struct muster_matrix *m,
                                                    const char *label, uint32_t pattern)
{
    for (const struct muster_matrix_cell *c = m->cell; c < m->cell + m->cell_count; c++)
        if (c->pattern == pattern && strcmp(m->row[c->row].label, label) == 0)
            return c;
    return NULL;
}

/* A cell that has failed runs again at its usual turn, since the bug may be fixed. */
static uint32_t find_latest_try(const struct muster_matrix *m, const struct muster_matrix_cell *c)
{
    if (c->state == MUSTER_CELL_FAILED)
        return 0;
    const bool is_finished = c->state >= MUSTER_CELL_NO_EFFECT && c->input > 0;
    return is_finished ? m->campaign : c->tried_in;
}

void muster_matrix_write(FILE *out, const struct muster_matrix *m, uint32_t scenario)
{
    for (const struct muster_matrix_cell *c = m->cell; c < m->cell + m->cell_count; c++)
        fprintf(out, "cell\t%u\t%" PRIu64 "\t%u\t%s\t%s\t%s\t%s\t%s\t%u%s\n", scenario, m->baseline,
                c->symptom, state_names[c->repeat ? TO_REPEAT : c->state],
                muster_patterns[c->pattern].name, muster_row_kind_names[m->row[c->row].kind],
                m->row[c->row].label, c->enable, find_latest_try(m, c),
                c->is_of_first_pass ? "\tfirst" : "");
}

void muster_matrix_keep_order_only(struct muster_matrix *m)
{
    m->baseline = 0;
    for (struct muster_matrix_cell *c = m->cell; c < m->cell + m->cell_count; c++)
        if (c->state > MUSTER_CELL_OFF)
            *c = (struct muster_matrix_cell){.row = c->row, .pattern = c->pattern,
                                             .state = MUSTER_CELL_DUE, .tried_in = c->tried_in};
}

/* The index of the first name that equals the field; that of the final null if none does. */
static uint32_t find_name(const char *const *names, struct muster_bytes field)
{
    uint32_t i = 0;
    while (names[i] && !muster_text_equal(field, names[i]))
        i++;
    return i;
}

/* False unless the line has that many. The optional ones are empty if they are missing. */
static bool split(const char *line, const char *end, struct muster_bytes field[static FIELDS])
{
    struct muster_bytes rest = {(const uint8_t *)line, (size_t)(end - line)};
    uint32_t tabs = 0;
    for (uint32_t i = 0; i < FIELDS; i++)
        tabs += muster_text_split(&rest, '\t', &field[i]);
    return tabs >= ENABLE && tabs < FIELDS;
}

static void add_cell(struct muster_matrix *m, const struct muster_matrix_row *row,
                     struct muster_matrix_cell c)
{
    const struct muster_matrix_cell *known = muster_matrix_find(m, row->label, c.pattern);
    while (c.row < m->row_count && strcmp(m->row[c.row].label, row->label) != 0)
        c.row++;
    if (known) {
        const uint32_t tried_in = (uint32_t)muster_time_max(known->tried_in, c.tried_in);
        m->cell[known - m->cell] = known->state < c.state ? c : *known;
        m->cell[known - m->cell].tried_in = tried_in;
    }
    if (known || c.row == MUSTER_MATRIX_ROWS || m->cell_count == MUSTER_MATRIX_CELLS)
        return;
    if (c.row == m->row_count)
        m->row[m->row_count++] = *row;
    m->cell[m->cell_count++] = c;
}

static void read_line(struct muster_matrix *m, const char *line, const char *end, uint32_t scenario)
{
    struct muster_bytes field[FIELDS];
    uint64_t number[FIELDS];
    if (!split(line, end, field) || !muster_text_equal(field[TAG], "cell"))
        return;
    for (uint32_t i = SCENARIO; i <= SYMPTOM; i++)
        if (muster_text_parse_u64(field[i], &number[i]) != 0)
            return;
    struct muster_matrix_row row = {.kind = (uint8_t)find_name(muster_row_kind_names, field[KIND])};
    const uint8_t state = (uint8_t)find_name(state_names, field[STATE]);
    struct muster_matrix_cell c = {.state = state == TO_REPEAT ? MUSTER_CELL_PASSED : state,
                                   .repeat = state == TO_REPEAT ? MUSTER_REPEAT_DUE : 0,
                                   .is_of_first_pass = muster_text_equal(field[PASS], "first"),
                                   .symptom = (uint32_t)number[SYMPTOM]};
    if (muster_text_parse_u64(field[TRIED_IN], &number[TRIED_IN]) != 0)
        number[TRIED_IN] = c.state == MUSTER_CELL_PASSED || c.state == MUSTER_CELL_NO_EFFECT;
    c.tried_in = (uint32_t)muster_time_min(number[TRIED_IN], INT32_MAX);
    while (c.pattern < muster_pattern_count &&
           !muster_text_equal(field[PATTERN], muster_patterns[c.pattern].name))
        c.pattern++;
    if (number[SCENARIO] != scenario || state == UNKNOWN_STATE ||
        c.pattern == muster_pattern_count || row.kind == MUSTER_ROW_NONE ||
        row.kind != muster_patterns[c.pattern].column.rows ||
        field[LABEL].size >= sizeof row.label || field[ENABLE].size >= sizeof c.enable)
        return;
    memcpy(row.label, field[LABEL].at, field[LABEL].size);
    memcpy(c.enable, field[ENABLE].at, field[ENABLE].size);
    m->baseline = m->is_open ? m->baseline : number[BASELINE];
    add_cell(m, &row, c);
}

void muster_matrix_read(struct muster_matrix *m, const char *text, uint32_t scenario)
{
    for (const char *end; (end = strchr(text, '\n')); text = end + 1)
        read_line(m, text, end - (end > text && end[-1] == '\r'), scenario);
}
