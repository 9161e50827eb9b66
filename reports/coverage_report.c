/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes coverage, as JSON and as a table. */
#include "config/yaml/inert_text.h"
#include "reports/coverage_report.h"
#include "reports/json_text.h"
#include "reports/report.h"
#include "sim/os/atomic_file.h"

#include <errno.h>
#include <inttypes.h>
#include <jansson.h>
#include <string.h>

/* ---- JSON ---- */

/* True if any of these cells was reached. The cells of one state, moment or fault lie side by side.
 */
static bool has_any(const struct muster_coverage *c, uint32_t first, uint32_t count)
{
    for (uint32_t i = first; i < first + count; i++)
        if (muster_coverage_has(c, i))
            return true;
    return false;
}

static json_t *rules_json(const struct muster_coverage *c, struct muster_cell cell)
{
    json_t *rules = json_array();
    for (cell.rule = 0; cell.rule < MUSTER_COVERED_RULES; cell.rule++)
        if (muster_coverage_has(c, muster_cell_index(cell)))
            muster_json_put_text(rules, NULL, muster_coverage_rule_name(cell.rule));
    return rules;
}

static json_t *states_json(const struct muster_coverage *c, struct muster_cell cell)
{
    json_t *states = json_object();
    char name[64];
    for (cell.state = 0; cell.state < MUSTER_COVERED_STATES; cell.state++) {
        if (!has_any(c, muster_cell_index(cell), MUSTER_COVERED_RULES))
            continue;
        muster_coverage_state_name(cell.state, name, sizeof name);
        muster_json_put(states, name, rules_json(c, cell));
    }
    return states;
}

void muster_coverage_json(FILE *out, const struct muster_coverage *c,
                          const struct muster_config_coverage *config, bool with_others)
{
    const uint32_t moment = MUSTER_COVERED_STATES * MUSTER_COVERED_RULES;
    json_t *root = json_object();
    muster_json_put_integer(root, "muster_coverage", 1);
    json_t *cells = muster_json_put(root, "cells", json_object());
    for (struct muster_cell cell = {0}; c && cell.fault < MUSTER_FAULT_COUNT; cell.fault++) {
        cell.moment = 0;
        if (!has_any(c, muster_cell_index(cell), moment * MUSTER_COVERED_MOMENTS))
            continue;
        json_t *moments = muster_json_put(cells, muster_fault_names[cell.fault], json_object());
        for (; cell.moment < MUSTER_COVERED_MOMENTS; cell.moment++)
            if (has_any(c, muster_cell_index(cell), moment))
                muster_json_put(moments, muster_coverage_moment_names[cell.moment],
                                states_json(c, cell));
    }
    json_t *tried = muster_json_put(root, "tried", json_array());
    for (muster_fault_set left = c ? c->tried : 0; left != 0; left &= left - 1)
        muster_json_put_text(tried, NULL, muster_fault_names[muster_fault_first(left)]);
    json_t *rules = config ? muster_config_coverage_json(config, with_others) : NULL;
    if (json_array_size(rules) > 0)
        muster_json_put(root, "config", json_incref(rules));
    json_decref(rules);
    muster_json_print(out, root, JSON_INDENT(1), 0);
}

/* ---- reading ---- */

static uint32_t find_name(const char *const *names, const char *name)
{
    for (uint32_t i = 0; names[i]; i++)
        if (strcmp(names[i], name) == 0)
            return i;
    return MUSTER_ANY;
}

static void read_rules(struct muster_coverage *c, struct muster_cell cell, const json_t *rules)
{
    for (size_t i = 0; i < json_array_size(rules); i++) {
        const char *name = json_string_value(json_array_get(rules, i));
        cell.rule = name ? muster_coverage_rule_by_name(name) : MUSTER_ANY;
        if (cell.rule != MUSTER_ANY)
            muster_coverage_add(c, muster_cell_index(cell));
    }
}

static void read_moment(struct muster_coverage *c, struct muster_cell cell, json_t *states)
{
    const char *name;
    json_t *rules;
    json_object_foreach(states, name, rules)
    {
        cell.state = muster_coverage_state_by_name(name);
        if (cell.state != MUSTER_ANY)
            read_rules(c, cell, rules);
    }
}

static void read_fault(struct muster_coverage *c, struct muster_cell cell, json_t *moments)
{
    const char *name;
    json_t *states;
    json_object_foreach(moments, name, states)
    {
        cell.moment = find_name(muster_coverage_moment_names, name);
        if (cell.moment != MUSTER_ANY)
            read_moment(c, cell, states);
    }
}

static void read_cells(struct muster_coverage *c, json_t *cells)
{
    const char *name;
    json_t *moments;
    json_object_foreach(cells, name, moments)
    {
        const struct muster_cell cell = {.fault = find_name(muster_fault_names, name)};
        if (cell.fault != MUSTER_ANY)
            read_fault(c, cell, moments);
    }
}

/* In a file of version 0.2.0, only the cells tell which faults were tried. */
static void read_tried(struct muster_coverage *c, const json_t *tried, const json_t *cells)
{
    for (uint32_t fault = 1; !tried && fault < MUSTER_FAULT_COUNT; fault++)
        if (json_object_get(cells, muster_fault_names[fault]))
            c->tried |= muster_fault_only(fault);
    for (size_t i = 0; i < json_array_size(tried); i++) {
        const char *name = json_string_value(json_array_get(tried, i));
        const uint32_t fault = name ? find_name(muster_fault_names, name) : MUSTER_ANY;
        if (fault != MUSTER_ANY)
            c->tried |= muster_fault_only(fault);
    }
}

static void complain(const char *what, const char *path, const char *why)
{
    fprintf(stderr, "muster: %s '%s': %s\n", what, path, why);
}

int muster_coverage_load(const char *path, struct muster_coverage *c,
                         struct muster_config_coverage *config)
{
    json_error_t error;
    FILE *in = fopen(path, "re");
    if (!in && errno == ENOENT)
        return 0;
    if (!in) {
        complain("cannot read", path, strerror(errno));
        return MUSTER_REPORT_IO;
    }
    json_t *root = json_loadf(in, 0, &error);
    (void)fclose(in);
    const json_t *version = json_object_get(root, "muster_coverage");
    json_t *cells = json_object_get(root, "cells");
    bool good = json_integer_value(version) == 1 && json_is_object(cells);
    if (good && config)
        muster_config_coverage_read(config, json_object_get(root, "config"));
    if (good && c) {
        read_cells(c, cells);
        read_tried(c, json_object_get(root, "tried"), cells);
    } else if (!good) {
        complain("cannot add to", path,
                 root ? "the file has another format; name another file" : error.text);
    }
    json_decref(root);
    return good ? 0 : MUSTER_REPORT_INVALID;
}

int muster_coverage_save(const char *path, struct muster_coverage *c,
                         struct muster_config_coverage *config)
{
    int error = muster_coverage_load(path, c, config);
    if (error)
        return error;
    FILE *out = muster_atomic_open(path);
    if (out) {
        muster_coverage_json(out, c, config, true);
        fputs("\n", out);
    }
    if (muster_atomic_commit(out, path, false))
        return 0;
    complain("cannot write", path, strerror(errno));
    return MUSTER_REPORT_IO;
}

/* ---- for people ---- */

/* Count the rules that fired for a fault and a moment in any state with this role. */
static uint32_t count_rules(const struct muster_coverage *c, struct muster_cell cell, uint32_t role)
{
    uint32_t count = 0;
    for (cell.rule = 0; cell.rule < MUSTER_COVERED_RULES; cell.rule++) {
        bool seen = false;
        for (cell.state = 0; cell.state < MUSTER_COVERED_STATES && !seen; cell.state++)
            seen = muster_coverage_role_of(cell.state) == (enum muster_coverage_role)role &&
                   muster_coverage_has(c, muster_cell_index(cell));
        count += seen;
    }
    return count;
}

static void print_row(FILE *out, const struct muster_coverage *c, uint32_t fault)
{
    fprintf(out, "%-20s", muster_fault_names[fault]);
    for (uint32_t moment = 0; moment < MUSTER_COVERED_MOMENTS; moment++) {
        for (uint32_t role = 0; role < MUSTER_COVERED_ROLES; role++) {
            const struct muster_cell cell = {.fault = fault, .moment = moment};
            uint32_t count = count_rules(c, cell, role);
            if (count > 0)
                fprintf(out, "%*u", role == 0 ? 6 : 5, (unsigned)count);
            else
                fprintf(out, "%*s", role == 0 ? 6 : 5, ".");
        }
    }
    fputs("\n", out);
}

static bool is_rule_seen(const struct muster_coverage *c, uint32_t rule)
{
    for (uint32_t i = rule; i < MUSTER_COVERED_CELLS; i += MUSTER_COVERED_RULES)
        if (muster_coverage_has(c, i))
            return true;
    return false;
}

void muster_coverage_list(FILE *out, const char *label, const char *const *names)
{
    size_t column = strlen(label);
    if (!*names)
        return;
    muster_inert_printf(out, "%s", label);
    for (; *names; names++) {
        if (column + strlen(*names) > 98)
            column = (size_t)fprintf(out, "\n           ") - 1;
        muster_inert_printf(out, " %s", *names);
        column += 1 + strlen(*names);
    }
    fputs("\n", out);
}

void muster_coverage_list_faults(FILE *out, const char *label, muster_fault_set faults)
{
    const char *names[MUSTER_FAULT_COUNT + 1] = {NULL};
    for (uint32_t fault = 0, count = 0; fault < MUSTER_FAULT_COUNT; fault++)
        if (faults >> fault & 1)
            names[count++] = muster_fault_names[fault];
    muster_coverage_list(out, label, names);
}

static void print_missing(FILE *out, const struct muster_coverage *c, const char *const *notes)
{
    const char *names[MUSTER_COVERED_RULES] = {NULL};
    for (uint32_t i = 0, count = 0; notes && notes[i]; i++) {
        char name[32];
        snprintf(name, sizeof name, "note.%u", (unsigned)i);
        const uint32_t rule = muster_coverage_rule_by_name(name);
        if (rule != MUSTER_ANY && !is_rule_seen(c, rule))
            names[count++] = notes[i];
    }
    muster_coverage_list(out, "never seen:", names);
}

void muster_coverage_table(FILE *out, const struct muster_coverage *c, const char *const *notes)
{
    fprintf(out, "coverage: %u cells; rules that fired, by fault and role\n%-20s",
            (unsigned)muster_coverage_count(c), "");
    for (uint32_t moment = 0; moment < MUSTER_COVERED_MOMENTS; moment++)
        fprintf(out, " %-25s", muster_coverage_moment_names[moment]);
    fprintf(out, "\n%-20s", "");
    for (uint32_t i = 0; i < MUSTER_COVERED_MOMENTS * MUSTER_COVERED_ROLES; i++) {
        uint32_t role = i % MUSTER_COVERED_ROLES;
        fprintf(out, "%*.4s", role == 0 ? 6 : 5, muster_coverage_role_names[role]);
    }
    fputs("\n", out);
    for (uint32_t fault = 0; fault < MUSTER_FAULT_COUNT; fault++)
        if (fault == MUSTER_FAULT_NONE || c->tried >> fault & 1)
            print_row(out, c, fault);
    print_missing(out, c, notes);
}
