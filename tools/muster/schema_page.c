/* SPDX-License-Identifier: Apache-2.0 */
/* Prints tables of keys as a Markdown page: one table for each mapping, in the order in which they
 * refer to one another. */
#include "config/node/reload_rules.h"
#include "config/yaml/fields.h"
#include "sim/hosts.h"
#include "sim/scenario/fault_keys.h"
#include "sim/verb.h"
#include "tools/muster/schema.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#define TABLES_MAX 64
#define TITLE_MAX 256
#define REPEATED_MIN 3 /* rows of an earlier table that are worth a reference to it */
#define NESTED_ROWS_MAX 3 /* a mapping with more keys gets a table of its own */

/* The page, with the tables printed so far: each is printed once. */
struct page {
    FILE *out;
    const struct muster_field *done[TABLES_MAX];
    char title[TABLES_MAX][TITLE_MAX];
    uint32_t count;
    bool shows_reload; /* the current table has the top-level keys of a config */
};

static void print_limits(FILE *out, const struct muster_field *f)
{
    const uint64_t most = muster_field_most(f);
    if (f->type == MUSTER_FIELD_NUMBER && f->most > 0 && f->most < UINT32_MAX - 1)
        fprintf(out, " %" PRIu64 "..%" PRIu64, f->least, most);
    else if (f->type == MUSTER_FIELD_NUMBER && f->least > 0)
        fprintf(out, " from %" PRIu64, f->least);
    else if (f->type == MUSTER_FIELD_DAYS)
        fprintf(out, " %" PRIu64 "..%" PRIu64, f->least / (86400 * MUSTER_SECOND),
                most / (86400 * MUSTER_SECOND));
    else if (f->type == MUSTER_FIELD_SHARE && (f->least > 0 || most != MUSTER_PPM))
        fprintf(out, " %g..%g", (double)f->least / MUSTER_PPM, (double)most / MUSTER_PPM);
}

/* Print the type of a key's value. */
static void print_value(FILE *out, const struct muster_field *f)
{
    static const char *const types[] = {
        [MUSTER_FIELD_BOOLEAN] = "true, false",
        [MUSTER_FIELD_NUMBER] = "number",
        [MUSTER_FIELD_TIME] = "time",
        [MUSTER_FIELD_SECONDS] = "seconds",
        [MUSTER_FIELD_DAYS] = "days",
        [MUSTER_FIELD_SHARE] = "share",
        [MUSTER_FIELD_STEP] = "±time",
        [MUSTER_FIELD_DRIFT] = "±share",
        [MUSTER_FIELD_MAPPING] = "mapping",
        [MUSTER_FIELD_IDLE] = "anything",
        [MUSTER_FIELD_TEXT] = "text",
        [MUSTER_FIELD_SCALAR] = "text or number",
        [MUSTER_FIELD_ANY] = "anything",
        [MUSTER_FIELD_RANGE] = "time or range",
        [MUSTER_FIELD_WHO] = "who",
    };
    static const char *const forms[] = {"", "list: ", "by name: ", "lists by name: "};
    fputs(forms[f->form], out);
    if (f->type == MUSTER_FIELD_WORD) {
        for (const char *const *word = f->words; *word; word++)
            fprintf(out, "%s`%s`", word == f->words ? "" : ", ", *word);
        return;
    }
    fputs(types[f->type], out);
    print_limits(out, f);
    /* The top of the page shows how to write these. */
    const bool is_explained = f->type == MUSTER_FIELD_TIME || f->type == MUSTER_FIELD_RANGE ||
                              f->type == MUSTER_FIELD_STEP || f->type == MUSTER_FIELD_DRIFT;
    if (f->example && (!is_explained || f->form == MUSTER_FIELD_LIST))
        fprintf(out, " such as `%s`", f->example);
}

static void print_row(const struct page *p, const char *before, const struct muster_field *f,
                      const void *defaults)
{
    static const char *const effects[] = {[MUSTER_RELOAD_APPLIES] = "yes",
                                          [MUSTER_RELOAD_LIMITS] = "partly",
                                          [MUSTER_RELOAD_REFUSES] = "no"};
    char room[MUSTER_SCHEMA_TEXT_MAX];
    fprintf(p->out, "| %s`%s` | ", before, f->key);
    print_value(p->out, f);
    fprintf(p->out, " | %s | %s |",
            f->required ? "required" : muster_schema_default(f, defaults, room), f->help);
    if (p->shows_reload)
        fprintf(p->out, " %s |", *before ? "" : effects[muster_reload_effect(f->key)]);
    fputc('\n', p->out);
}

static void print_head(const struct page *p)
{
    fprintf(p->out, "\n| key | value | default | meaning |%s\n| --- | --- | --- | --- |%s\n",
            p->shows_reload ? " reload |" : "", p->shows_reload ? " --- |" : "");
}

/* Returns false if the table has been printed. */
static bool begin_table(struct page *p, const char *title, const struct muster_field *fields)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (p->done[i] == fields)
            return false;
    assert(p->count < TABLES_MAX);
    snprintf(p->title[p->count], TITLE_MAX, "%s", title);
    p->done[p->count++] = fields;
    return true;
}

/* How many rows at the start of two tables are the same, as when one macro defines both. */
static size_t equal_rows(const struct muster_field *a, const struct muster_field *b)
{
    size_t n = 0;
    while (a[n].key && b[n].key && strcmp(a[n].key, b[n].key) == 0 &&
           strcmp(a[n].help, b[n].help) == 0)
        n++;
    return n;
}

/* If the rows from `f` on repeat an earlier table, print one that refers to it. Returns the number
 * of rows that it stands for, or 0. */
static size_t print_repeated(const struct page *p, const char *before, const struct muster_field *f)
{
    for (uint32_t i = 0; i < p->count; i++) {
        for (const struct muster_field *other = p->done[i]; other->key; other++) {
            const size_t count = other == f ? 0 : equal_rows(f, other);
            if (count < REPEATED_MIN)
                continue;
            fprintf(p->out, "| %s", before);
            for (size_t k = 0; k < count; k++)
                fprintf(p->out, "%s`%s`", k > 0 ? ", " : "", f[k].key);
            fprintf(p->out, " |  |  | as under `%s` |\n", p->title[i]);
            return count;
        }
    }
    return 0;
}

static bool is_small_mapping(const struct muster_field *f)
{
    if (f->type != MUSTER_FIELD_MAPPING)
        return false;
    for (size_t i = 0; f->fields[i].key; i++)
        if (i == NESTED_ROWS_MAX || f->fields[i].type == MUSTER_FIELD_MAPPING)
            return false;
    return true;
}

static bool has_no_effect(const struct muster_field *f)
{
    return strcmp(f->help, "has no effect") == 0;
}

/* Print a table, with the keys of each small mapping below that mapping's row. */
static void print_rows(struct page *p, const struct muster_field *fields, const void *defaults)
{
    print_head(p);
    for (const struct muster_field *f = fields; f->key; f++) {
        const size_t repeated = print_repeated(p, "", f);
        if (repeated > 0) {
            f += repeated - 1;
        } else if (is_small_mapping(f) && begin_table(p, f->key, f->fields)) {
            struct muster_field plain = *f;
            plain.example = NULL;
            print_row(p, "", &plain, defaults);
            for (const struct muster_field *inner = f->fields; inner->key; inner++)
                print_row(p, "… ", inner, muster_schema_within(f, defaults));
        } else if (!has_no_effect(f)) {
            print_row(p, "", f, defaults);
        }
    }
    uint32_t idle = 0;
    for (const struct muster_field *f = fields; f->key; f++)
        if (has_no_effect(f))
            fprintf(p->out, "%s `%s`", idle++ > 0 ? "," : "\nAccepted without effect:", f->key);
    if (idle > 0)
        fputs(".\n", p->out);
}

static void print_table(struct page *p, const char *title, const struct muster_field *fields,
                        const void *defaults);

/* Print the tables of the mappings in a table. */
static void print_mappings(struct page *p, const char *path, const struct muster_field *fields,
                           const void *defaults)
{
    char title[TITLE_MAX];
    for (const struct muster_field *f = fields; f && f->key; f++) {
        snprintf(title, sizeof title, "%s%s%s", path, *path ? "." : "", f->key);
        if (f->type == MUSTER_FIELD_MAPPING)
            print_table(p, title, f->fields, muster_schema_within(f, defaults));
    }
}

static void print_verbs(struct page *p)
{
    fputs("\n## Verbs of the timeline\n\nEach entry has one verb. The rows below a verb list its "
          "other keys.\n",
          p->out);
    print_head(p);
    for (size_t i = 0; muster_verbs[i]; i++) {
        print_row(p, "", &muster_verbs[i]->field, NULL);
        for (const struct muster_field *f = muster_verbs[i]->fields; f && f->key; f++) {
            const size_t repeated = print_repeated(p, "… ", f);
            if (repeated > 0)
                f += repeated - 1;
            else
                print_row(p, "… ", f, NULL);
        }
    }
    fputs("\n### What `store` can do\n\n| value | effect |\n| --- | --- |\n", p->out);
#define X(id, name, what) fprintf(p->out, "| `%s` | %s |\n", name, what);
    MUSTER_STORE_FAULTS(X)
    fputs("\n### What `disk` can do\n\n| value | effect |\n| --- | --- |\n", p->out);
    MUSTER_DISK_FAULTS(X)
#undef X
    fputs("\n### Keys by fault\n\nA key that a fault does not list produces a warning or error. "
          "`keeps`, `address`, `files` and `fails` need programs in virtual time. "
          "Programs support neither "
          "`electorate`, `bootstrap`, `twin`, `target`, `command` nor the verbs from `health` on. "
          "In real time, `disk: torn` is refused, `stay` needs `redis: real`, "
          "and only the fake Redis can `drift`. "
          "Lua has no `subscription` connection, and nothing for `deduplicates` to drop.\n\n"
          "| verb | values | keys | unsupported in Lua | unsupported for real-time programs |\n"
          "| --- | --- | --- | --- | --- |\n",
          p->out);
    for (const struct muster_fault_keys *row = muster_fault_keys; row->verb; row++)
        fprintf(p->out, "| `%s` | %s | %s | %s | %s |\n", row->verb, row->values, row->keys,
                row->not_lua, row->not_command);
    for (size_t i = 0; muster_verbs[i]; i++) {
        const struct muster_field verb[] = {muster_verbs[i]->field, {0}};
        print_mappings(p, "", verb, NULL);
        print_mappings(p, verb->key, muster_verbs[i]->fields, NULL);
    }
}

static bool has_table(const struct muster_field_tables *keys, const struct muster_field *fields)
{
    for (size_t i = 0; keys && keys->at[i]; i++)
        if (keys->at[i] == fields)
            return true;
    return false;
}

static void print_host_tables(struct page *p, const struct muster_host *host,
                              const struct muster_field_tables *keys)
{
    for (const struct muster_field *const *fields = keys->at; *fields; fields++) {
        const char *path = keys == host->config_keys ? "cluster.config" : "cluster.groups";
        if (!begin_table(p, path, *fields))
            continue;
        const bool is_shared = keys == host->config_keys && has_table(host->group_keys, *fields);
        fprintf(p->out, "\n## `%s`%s with `process: %s`\n", path, is_shared ? " and groups" : "",
                host->process->name);
        if (host->script_suffix)
            fputs("\nOther keys pass scalar values to the script.\n", p->out);
        print_rows(p, *fields, NULL);
        print_mappings(p, path, *fields, NULL);
    }
}

static void print_hosts(struct page *p)
{
    for (const struct muster_host *const *host = muster_hosts; *host; host++) {
        if ((*host)->config_keys)
            print_host_tables(p, *host, (*host)->config_keys);
        if ((*host)->group_keys)
            print_host_tables(p, *host, (*host)->group_keys);
    }
}

static void print_table(struct page *p, const char *title, const struct muster_field *fields,
                        const void *defaults)
{
    if (!begin_table(p, title, fields))
        return;
    fprintf(p->out, "\n## `%s`\n", title);
    print_rows(p, fields, defaults);
    if (fields == muster_entry_fields)
        print_verbs(p);
    print_mappings(p, title, fields, defaults);
    if (strcmp(title, "cluster") == 0)
        print_hosts(p);
}

static void print_intro(FILE *out, const char *title, const char *kind, const char *explained)
{
    fprintf(out,
            "# %s\n\nGenerated by `muster schema --markdown %s`; see also %s.\n"
            "A key marked … belongs to the key above it.\n\n"
            "| value | is written as |\n| --- | --- |\n"
            "| time | `15s`, `1.5s`, `250ms`, `100us`, `5ns`, `2m`, `1h`, `3d`; also as muster "
            "prints it: `14m50s`, `9.0 s` |\n"
            "| seconds | the same; a number without a unit counts seconds |\n"
            "| share | `0.05`, `5%%`, `50000ppm` |\n"
            "| anything with ± | the same with a sign: `+1h`, `-300ppm` |\n",
            title, kind, explained);
}

static void print_scenario(struct page *p)
{
    print_intro(p->out, "Scenario keys", "scenario",
                "[writing a scenario](scenarios.md)");
    fputs(
        "| range | `1ms..5ms`; both ends belong to it |\n"
        "| who | `n2`, a group, `leader`, `follower` (one, random), `followers`, `all`, "
        "`any` (one, random), "
        "`minority`, `majority` (of the last partition), `subject` (of the action that fires the "
        "entry, or else of the latest one), `busiest` and `standby` (in a "
        "[deployment](../musterd/simulated-members.md#events-and-checks)), a name given by `as`, "
        "or a list of "
        "these |\n",
        p->out);
    print_rows(p, muster_scenario_fields, NULL);
    print_mappings(p, "", muster_scenario_fields, NULL);
}

static void print_config(struct page *p)
{
    print_intro(p->out, "Config keys", "config", "[configuration](../musterd/configuration.md)");
    fputs("\nA fifth column says whether a [reload](../musterd/configuration.md#reloading) "
          "applies a new value of a top-level key.\n",
          p->out);
    for (const struct muster_schema_part *part = muster_schema_config_parts(); part->title;
         part++) {
        fprintf(p->out, "\n## %s\n", part->title);
        p->shows_reload = true;
        print_rows(p, part->fields, part->defaults);
        p->shows_reload = false;
        print_mappings(p, "", part->fields, part->defaults);
    }
}

void muster_schema_page(enum muster_schema_kind kind, FILE *out)
{
    struct page p = {.out = out};
    (kind == MUSTER_SCHEMA_CONFIG ? print_config : print_scenario)(&p);
}
