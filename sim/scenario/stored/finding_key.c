/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the key `finding`: see finding_key.h. */
#include "sim/scenario/stored/finding_key.h"

#include "config/yaml/document_write.h"
#include "config/yaml/inert_text.h"
#include "sim/scenario/load/scenario_inside.h"
#include "trace/failure_evidence.h"

#include <string.h>

#ifdef __aarch64__
#define ARCHITECTURE "arm64"
#else
#define ARCHITECTURE "x86-64"
#endif

static const char *const architectures[] = {"x86-64", "arm64", NULL};

const struct muster_field muster_finding_fields[] = {
    FIELD("scenario", TEXT, "the scenario in which it was found", .required = true),
    FIELD("property", TEXT, "the property that failed", .required = true),
    FIELD("message", TEXT, "that failure's message", .required = true),
    FIELD("identity", TEXT, "its failed tests, crash site or anomaly, which `--known` compares"),
    FIELD("reason", TEXT, "why it failed; without an identity, this and the next five count"),
    FIELD("detail", TEXT, "which case of that reason it is"),
    FIELD("node", TEXT, "the node that failed; only its group counts"),
    FIELD("wait_status", NUMBER, "how its process ended, as `waitpid` reports it",
          INTO(muster_finding, wait_status), .most = UINT16_MAX, .otherwise = ""),
    FIELD("subject", TEXT, "the command, event or item that the failure is about"),
    FIELD("quote", TEXT, "the program's own words; for the reason `violated`, else the message"),
    FIELD("architecture", WORD,
          "where its real programs failed; on the other one, `muster run` also tries fresh seeds",
          .words = architectures),
    FIELD("format", NUMBER,
          "tells which release wrote it; if the finding of an older one passes, a note says so",
          INTO(muster_finding, format), .least = 1, .most = MUSTER_FINDING_FORMAT, .otherwise = ""),
    FIELD("hidden", NUMBER,
          "another failure of its run was known or excused, so `property` is judged first, from "
          "this final check or kind of request on",
          INTO(muster_finding, hidden), .least = 1, .most = 1000,
          .otherwise = "the first failure counts"),
    FIELD("own_entries", NUMBER,
          "timeline positions of that scenario's own entries; shrinking keeps them",
          .form = MUSTER_FIELD_LIST),
    FIELD("search_runs", NUMBER,
          "if all seeds pass in virtual time, `muster run` tries so many runs with faults like the "
          "added ones, if any",
          INTO(muster_finding, search_runs), .most = 1000000),
    FIELD("search_duration", TIME, "virtual time of each such run, at least `duration`",
          INTO(muster_finding, search_duration), .least = 1, .most = TIME_MAX,
          .otherwise = "`duration`"),
    FIELD("variables", TEXT, "environment variables without which its test did not fail",
          .form = MUSTER_FIELD_LIST),
    FIELD("file", TEXT, "the scenario's path in its project, in case the finding is moved"),
    FIELD("without", TEXT,
          "keys not taken from the included scenario; `KEY=VALUE`: while it has that value",
          .form = MUSTER_FIELD_LIST, .example = "[fuzz.config]"),
    {0},
};

static const char *read_text(const struct muster_doc *section, const char *key,
                             struct muster_diagnostics *d)
{
    const struct muster_doc *node = muster_doc_get(section, key);
    return node && muster_doc_expect(node, MUSTER_NODE_SCALAR, "a string", d) == 0 ? node->text
                                                                                   : "";
}

static const char *read_other_architecture(const struct muster_doc *section,
                                           struct muster_diagnostics *d)
{
    const struct muster_doc *node = muster_doc_get(section, "architecture");
    const char *text = read_text(section, "architecture", d);
    for (const char *const *name = architectures; *name; name++)
        if (strcmp(text, *name) == 0)
            return strcmp(text, ARCHITECTURE) == 0 ? NULL : text;
    if (node && node->kind == MUSTER_NODE_SCALAR)
        muster_refuse_word(d, node->mark, "architecture", text, architectures);
    return NULL;
}

static const struct muster_doc *read_list(const struct muster_doc *section, const char *key,
                                          struct muster_diagnostics *d)
{
    const struct muster_doc *list = muster_field_part(muster_finding_fields, section, key, d);
    for (const struct muster_doc *one = muster_doc_child(list, 0); one; one = one->next)
        (void)muster_doc_expect(one, MUSTER_NODE_SCALAR, "a name", d);
    return list;
}

static struct muster_finding read_finding(const struct muster_doc *root,
                                          struct muster_diagnostics *d)
{
    struct muster_finding f = {0};
    const struct muster_doc *section =
        muster_field_part(muster_scenario_fields, root, "finding", d);
    if (!section)
        return f;
    muster_fields_load(muster_finding_fields, section, &f, d);
    f.scenario = read_text(section, "scenario", d);
    f.property = read_text(section, "property", d);
    f.message = read_text(section, "message", d);
    f.identity = read_text(section, "identity", d);
    struct muster_evidence_parts parts = {muster_reason_named(read_text(section, "reason", d))};
    const int status = (int)f.wait_status;
    parts.status = muster_doc_get(section, "wait_status") ? &status : NULL;
    parts.detail = read_text(section, "detail", d);
    parts.node = read_text(section, "node", d);
    parts.subject = read_text(section, "subject", d);
    parts.quote = read_text(section, "quote", d);
    if (parts.reason == MUSTER_REASON_VIOLATED && !muster_doc_get(section, "quote") &&
        !muster_doc_get(section, "subject"))
        parts.quote = f.message;
    f.evidence = muster_evidence_make(parts);
    f.variables = read_list(section, "variables", d);
    (void)read_list(section, "without", d);
    (void)read_text(section, "file", d);
    f.other_architecture = read_other_architecture(section, d);
    return f;
}

static const struct muster_doc *read_own_entries(const struct muster_doc *root,
                                                 struct muster_memory *m,
                                                 struct muster_diagnostics *d)
{
    const struct muster_doc *timeline = muster_doc_get(root, "timeline");
    const struct muster_doc *positions =
        muster_field_part(muster_finding_fields, muster_doc_get(root, "finding"), "own_entries", d);
    struct muster_doc *own = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (const struct muster_doc *one = muster_doc_child(positions, 0); one; one = one->next) {
        uint64_t position;
        if (muster_doc_integer(one, 1, UINT32_MAX, &position, d) != 0)
            continue;
        const struct muster_doc *entry = muster_doc_child(timeline, (uint32_t)position - 1);
        if (entry)
            muster_doc_append(own, NULL, entry, m);
        else
            muster_complain(d, MUSTER_SEVERITY_ERROR, one->mark,
                            "the timeline has no entry %u; update or remove 'own_entries'",
                            (unsigned)position);
    }
    return own->first ? own : NULL;
}

void muster_finding_check(const struct muster_doc *root, struct muster_diagnostics *d)
{
    struct muster_memory m = {0};
    if (read_finding(root, d).property)
        (void)read_own_entries(root, &m, d);
    muster_memory_free(&m);
}

const struct muster_doc *muster_finding_own_entries(const struct muster_doc *root,
                                                    struct muster_memory *m)
{
    struct muster_diagnostics unheard = {0};
    return read_own_entries(root, m, &unheard);
}

static const struct muster_doc *skip_optional(const struct muster_doc *node)
{
    return node && node->key && strcmp(node->key, "optional") == 0 ? node->next : node;
}

static bool is_same(const struct muster_doc *a, const struct muster_doc *b)
{
    if (a->kind != b->kind || (a->key && b->key && strcmp(a->key, b->key) != 0))
        return false;
    if (a->kind == MUSTER_NODE_SCALAR)
        return strcmp(a->text, b->text) == 0 || (muster_doc_is_null(a) && muster_doc_is_null(b));
    a = skip_optional(a->first);
    b = skip_optional(b->first);
    while (a && b && is_same(a, b)) {
        a = skip_optional(a->next);
        b = skip_optional(b->next);
    }
    return !a && !b;
}

bool muster_entry_is_among(const struct muster_doc *entry, const struct muster_doc *list)
{
    const struct muster_doc *one = muster_doc_child(list, 0);
    while (one && !is_same(one, entry))
        one = one->next;
    return one;
}

struct muster_finding muster_finding_of(const struct muster_doc *root)
{
    struct muster_diagnostics unheard = {0};
    return read_finding(root, &unheard);
}

void muster_finding_write_hidden(struct muster_text *t, const char *property, uint32_t from)
{
    muster_text_add_number(t, "finding: {scenario: input, message: none, format: ",
                           MUSTER_FINDING_FORMAT);
    muster_text_add_number(t, ", hidden: ", from);
    muster_text_add(t, ", property: ");
    muster_document_write_string(t, property);
    muster_text_add(t, "}\n");
}

static void append_text(struct muster_doc *section, const char *key, const char *text,
                        struct muster_memory *m)
{
    char *printable = muster_memory_copy(m, text, strlen(text));
    muster_inert_comment(printable);
    muster_doc_append(section, key, muster_doc_scalar(printable, true, m), m);
}

static void append_evidence(struct muster_doc *section, const struct muster_finding *f,
                            struct muster_memory *m)
{
    const struct muster_evidence *e = &f->evidence;
    const bool is_message = e->reason == MUSTER_REASON_VIOLATED && !e->subject[0] &&
                            strcmp(e->quote, f->message) == 0;
    const char *const parts[][2] = {{"reason", muster_reason_name(e->reason)},
                                    {"detail", e->detail},
                                    {"node", e->node},
                                    {"subject", e->subject},
                                    {"quote", is_message ? "" : e->quote}};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (parts[i][1][0])
            append_text(section, parts[i][0], parts[i][1], m);
    if (e->has_status)
        muster_doc_append(section, "wait_status", muster_doc_of_number((uint16_t)e->status, m), m);
}

const struct muster_doc *muster_finding_set(const struct muster_doc *root,
                                            const struct muster_finding *f,
                                            const struct muster_doc *own, struct muster_memory *m)
{
    struct muster_doc *section = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    append_text(section, "scenario", f->scenario, m);
    append_text(section, "property", f->property, m);
    append_text(section, "message", f->message, m);
    if (f->identity && f->identity[0])
        append_text(section, "identity", f->identity, m);
    append_evidence(section, f, m);
    if (muster_doc_runs_programs(root))
        muster_doc_append_text(section, "architecture", ARCHITECTURE, m);
    muster_doc_append(section, "format", muster_doc_of_number(MUSTER_FINDING_FORMAT, m), m);
    const uint32_t hidden = muster_finding_of(root).hidden;
    if (hidden > 0)
        muster_doc_append(section, "hidden", muster_doc_of_number(hidden, m), m);
    struct muster_doc *positions = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    const struct muster_doc *entry = muster_doc_child(muster_doc_get(root, "timeline"), 0);
    for (uint32_t position = 1; entry; entry = entry->next, position++)
        if (muster_entry_is_among(entry, own))
            muster_doc_append(positions, NULL, muster_doc_of_number(position, m), m);
    if (positions->first)
        muster_doc_append(section, "own_entries", positions, m);
    if (f->search_runs > 0)
        muster_doc_append(section, "search_runs", muster_doc_of_number(f->search_runs, m), m);
    if (f->search_duration > 0)
        muster_doc_append(section, "search_duration",
                          muster_doc_of_duration(f->search_duration, m), m);
    if (muster_doc_child(f->variables, 0))
        muster_doc_append(section, "variables", f->variables, m);
    /* Before `duration`, which every scenario has, it stands among the names and seeds. */
    struct muster_doc *copy = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    for (const struct muster_doc *one = root->first; one; one = one->next) {
        if (strcmp(one->key, "duration") == 0)
            muster_doc_append(copy, "finding", section, m);
        if (strcmp(one->key, "finding") != 0)
            muster_doc_append(copy, one->key, one, m);
    }
    return copy;
}
