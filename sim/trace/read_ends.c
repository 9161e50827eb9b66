/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the first and the last line of a trace. Anything unexpected is an error. */
#include "core/banned.h"

#include "config/yaml/saved_text.h"
#include "sim/trace/old_failures.h"
#include "sim/trace/old_recordings.h"
#include "sim/trace/reader.h"
#include "trace/failure_evidence.h"

#include <stdio.h>

#define PATH_SIZE_MAX 4096
#define LISTED_NAME_MAX (MUSTER_NODE_NAME_MAX + 10) /* the endpoint "health of NODE" */
#define NOTES_MAX     256
#define ACTIONS_MAX   256
#define ENDPOINTS_MAX 1024

/* ---- the header ---- */

/* Read a text without NUL bytes, which lives as long as the trace. Null after an error. */
static char *read_string(struct muster_reader *r, const json_t *json, const char *key, size_t max)
{
    size_t size = 0;
    if (!json_is_string(json) || !muster_reader_scratch(r, json_string_length(json) + 1)) {
        muster_reader_fail(r, "'%s' is missing or not a text", key);
        return NULL;
    }
    if (!muster_line_read_text(json, r->scratch, &size) || size > max ||
        memchr(r->scratch, 0, size)) {
        muster_reader_fail(r, "'%s' is not a text of at most %zu bytes", key, max);
        return NULL;
    }
    r->scratch[size++] = 0;
    char *kept = muster_reader_keep(r, size);
    return kept ? memcpy(kept, r->scratch, size) : NULL;
}

/* Read a list of names that ends with null. It has room for MUSTER_PROCESSES_MAX, because twins are
 * added later. */
static const char **read_names(struct muster_reader *r, const json_t *json, const char *key,
                               uint32_t max, uint32_t *count)
{
    size_t n = json_array_size(json); /* 0 if it is not an array */
    uint32_t room = max > MUSTER_PROCESSES_MAX ? max : MUSTER_PROCESSES_MAX;
    if (n == 0 || n > max) {
        muster_reader_fail(r, "'%s' is not a list of 1 to %u names", key, max);
        return NULL;
    }
    const char **names = muster_reader_keep(r, (room + 1) * sizeof *names);
    if (!names)
        return NULL;
    memset(names, 0, (room + 1) * sizeof *names);
    *count = (uint32_t)n;
    /* Endpoints are only labels. Those of two targets may be cut to the same, and up to 0.8.0 a
     * node could have the label of the DNS server. */
    const bool are_unique = strcmp(key, "endpoints") != 0;
    for (uint32_t i = 0; i < *count; i++) {
        names[i] = read_string(r, json_array_get(json, i), key, LISTED_NAME_MAX);
        for (uint32_t k = 0; are_unique && k < i && !r->failed; k++)
            if (strcmp(names[i], names[k]) == 0)
                muster_reader_fail(r, "'%s' has '%s' twice", key, names[i]);
    }
    return names;
}

/* Read a mapping of texts. key: its name, for errors. */
static void read_sources(struct muster_reader *r, struct muster_sources *to, json_t *json,
                         const char *key)
{
    const char *path;
    json_t *text;
    if (json_object_size(json) == 0)
        muster_reader_fail(r, "'%s' is missing or empty", key);
    json_object_foreach(json, path, text)
    {
        size_t size;
        json_t *escaped = json_string(path); /* a path has a character for each byte, too */
        const char *bytes = read_string(r, escaped, key, PATH_SIZE_MAX);
        json_decref(escaped);
        if (!bytes)
            return;
        if (!json_is_string(text) || !muster_reader_scratch(r, json_string_length(text)) ||
            !muster_line_read_text(text, r->scratch, &size)) {
            muster_reader_fail(r, "'%s' may contain only texts", key);
            return;
        }
        muster_source_add(to, bytes, (const char *)r->scratch, size);
    }
}

static bool is_known(const char *key, const char *const *known)
{
    for (; *known; known++)
        if (strcmp(key, *known) == 0)
            return true;
    return false;
}

static void check_keys(struct muster_reader *r, json_t *json, const char *const *known)
{
    const char *key;
    json_t *value;
    json_object_foreach(json, key, value)
    {
        if (!is_known(key, known))
            muster_reader_fail(r, "unknown key '%s'", key);
    }
}

static void read_header(struct muster_reader *r, json_t *json, void *)
{
    static const char *const known[] = {"muster",    "version",  "scenario", "seed",    "process",
                                        "members",   "voters",   "notes",    "sources", "actions",
                                        "endpoints", "settings", NULL};
    struct muster_trace *t = r->trace;
    uint64_t format = 0, voters = 0;
    uint32_t notes = 0;
    if (!muster_line_read_number(json_object_get(json, "muster"), &format)) {
        muster_reader_fail(r, "this is not a trace: a trace begins with {\"muster\":%d,…",
                           MUSTER_TRACE_FORMAT);
        return;
    }
    if (format < MUSTER_TRACE_FORMAT || format > MUSTER_TRACE_FORMAT_COMPACT) {
        muster_reader_fail(r, "unknown trace format %llu: this version reads only formats %d to %d",
                           (unsigned long long)format, MUSTER_TRACE_FORMAT,
                           MUSTER_TRACE_FORMAT_COMPACT);
        return;
    }
    check_keys(r, json, known);
    t->format = (uint32_t)format;
    t->version = read_string(r, json_object_get(json, "version"), "version", 64);
    t->scenario = read_string(r, json_object_get(json, "scenario"), "scenario", PATH_SIZE_MAX);
    t->process = read_string(r, json_object_get(json, "process"), "process", MUSTER_NAME_MAX);
    t->names =
        read_names(r, json_object_get(json, "members"), "members", MUSTER_MEMBERS_MAX, &t->members);
    t->name_count = t->members;
    if (json_object_get(json, "notes"))
        t->notes = read_names(r, json_object_get(json, "notes"), "notes", NOTES_MAX, &notes);
    if (!muster_line_read_number(json_object_get(json, "seed"), &t->seed))
        muster_reader_fail(r, "'seed' is missing or not a number");
    if (!muster_line_read_number(json_object_get(json, "voters"), &voters) || voters > t->members)
        muster_reader_fail(r, "'voters' is missing or not a number up to the number of members");
    t->voters = (uint32_t)voters;
    if (json_object_get(json, "actions"))
        t->actions = read_names(r, json_object_get(json, "actions"), "actions", ACTIONS_MAX,
                                &t->action_count);
    if (json_object_get(json, "endpoints"))
        t->endpoints = read_names(r, json_object_get(json, "endpoints"), "endpoints", ENDPOINTS_MAX,
                                  &t->endpoint_count);
    if (!r->failed)
        read_sources(r, &t->sources, json_object_get(json, "sources"), "sources");
    if (!r->failed && json_object_get(json, "settings"))
        read_sources(r, &t->settings, json_object_get(json, "settings"), "settings");
    if (!r->failed)
        muster_trace_migrate_recording(t);
}

static bool begins_with(struct muster_text_line line, const char *text)
{
    return line.size >= strlen(text) && memcmp(line.at, text, strlen(text)) == 0;
}

static bool is_record_or_end(struct muster_text_line line)
{
    return begins_with(line, "{\"i\":") || begins_with(line, "{\"end\":");
}

/* True if a file whose first line cannot be read as a header is a later part of a trace. A part may
 * begin in the middle of a line, so this reads the second line, too. */
static bool is_later_part(struct muster_reader *r, struct muster_text_line first)
{
    static const char key[] = "\"muster\":";
    struct muster_text_line second;
    if (memmem(first.at, first.size, key, sizeof key - 1))
        return false; /* a header, damaged or of another format */
    return is_record_or_end(first) ||
           (muster_trace_lines_next(&r->unread, &second) == 0 && is_record_or_end(second));
}

static void read_first_line(struct muster_reader *r, struct muster_text_line line)
{
    if (muster_saved_text_is_wide((struct muster_bytes){(const uint8_t *)line.at, line.size})) {
        muster_reader_fail(r, MUSTER_SAVED_TEXT_WIDE);
        return;
    }
    muster_reader_parse(r, line, read_header, NULL);
    if (r->trace->format != 0 || !is_later_part(r, line))
        return;
    r->failed = false; /* replace the parser's error */
    muster_reader_fail(r, "this is a part of a trace: the first line, which has the scenario, is "
                          "missing; " MUSTER_READER_USE_WHOLE_FILE);
}

void muster_reader_header(struct muster_reader *r)
{
    struct muster_text_line line;
    if (muster_reader_next_line(r, &r->unread, &line))
        read_first_line(r, line);
    if (r->trace->format == 0 && !r->failed) {
        r->line = 1;
        muster_reader_fail(r, "this is not a trace: it has no complete line");
    }
}

/* ---- the last line ---- */

static bool read_hash(const json_t *json, uint64_t *value)
{
    uint8_t byte[8];
    size_t size;
    if (!json_is_string(json) || json_string_length(json) != 16 ||
        !muster_line_read_hex(json, byte, &size))
        return false;
    *value = 0;
    for (size_t i = 0; i < size; i++)
        *value = *value << 8 | byte[i];
    return true;
}

/* Whether the digest at the end of the last line matches all bytes before it. */
static bool is_intact(const struct muster_reader *r, struct muster_text_line line, uint64_t digest)
{
    static const char key[] = MUSTER_TRACE_DIGEST_KEY;
    const size_t key_size = sizeof key - 1;
    if (line.size < key_size + MUSTER_TRACE_DIGEST_SIZE)
        return false;
    const char *covered = line.at + line.size - MUSTER_TRACE_DIGEST_SIZE;
    return memcmp(covered - key_size, key, key_size) == 0 &&
           digest == muster_trace_lines_digest(&r->unread, covered);
}

static const char *read_part(struct muster_reader *r, const json_t *failed, const char *key)
{
    const json_t *value = json_object_get(failed, key);
    return value ? read_string(r, value, key, PATH_SIZE_MAX) : NULL;
}

static void read_evidence(struct muster_reader *r, const json_t *failed)
{
    struct muster_evidence *e = &r->trace->evidence;
    const json_t *records = json_object_get(failed, "evidence");
    const json_t *status = json_object_get(failed, "wait_status");
    const int wait_status = (int)json_integer_value(status);
    struct muster_evidence_parts parts = {
        muster_reason_named(json_string_value(json_object_get(failed, "reason"))),
        .status = status ? &wait_status : NULL};
    parts.subject = read_part(r, failed, "subject");
    parts.detail = read_part(r, failed, "detail");
    parts.node = read_part(r, failed, "failed_node");
    parts.quote = read_part(r, failed, "quote");
    *e = muster_evidence_make(parts);
    for (size_t i = 0; i < json_array_size(records); i++)
        if (i >= MUSTER_EVIDENCE_MAX ||
            !muster_line_read_number(json_array_get(records, i), &e->record[i]) ||
            e->record[i] > r->trace->count)
            muster_reader_fail(r, "'evidence' is not a list of up to %d records of this trace",
                               MUSTER_EVIDENCE_MAX);
}

/* Read why and where the run failed, if it did. Traces of version 0.1.0 do not say where. */
static void read_failure(struct muster_reader *r, json_t *json)
{
    struct muster_trace *t = r->trace;
    const json_t *failed = json_object_get(json, "failed"), *members, *property;
    if ((property = json_object_get(json, "property"))) {
        t->property = read_string(r, property, "property", MUSTER_NAME_MAX);
        t->text = read_string(r, json_object_get(json, "text"), "text", PATH_SIZE_MAX);
    }
    if (!failed)
        return;
    read_evidence(r, failed);
    members = json_object_get(failed, "members");
    if (!muster_line_read_number(json_object_get(failed, "i"), &t->failed_record) ||
        !muster_line_read_number(json_object_get(failed, "t"), &t->failed_at) ||
        t->failed_record > t->count)
        muster_reader_fail(r, "'failed' does not say at which record the run failed");
    else if (json_array_size(members) > 0)
        t->involved = read_names(r, members, "members", MUSTER_PROCESSES_MAX, &t->involved_count);
}

void muster_reader_last_line(struct muster_reader *r, json_t *json, struct muster_text_line line)
{
    static const char *const known[] = {"end",  "verdict", "hash",   "records", "property",
                                        "text", "failed",  "digest", NULL};
    struct muster_trace *t = r->trace;
    uint64_t records = 0, digest = 0;
    check_keys(r, json, known);
    const char *verdict =
        read_string(r, json_object_get(json, "verdict"), "verdict", sizeof t->verdict - 1);
    if (verdict)
        snprintf(t->verdict, sizeof t->verdict, "%s", verdict);
    if (!read_hash(json_object_get(json, "hash"), &t->hash))
        muster_reader_fail(r, "'hash' is missing or not sixteen hexadecimal digits");
    if (!read_hash(json_object_get(json, "digest"), &digest))
        muster_reader_fail(r, "'digest' is missing or not sixteen hexadecimal digits");
    if (!muster_line_read_number(json_object_get(json, "records"), &records) || records != t->count)
        muster_reader_fail(r, "'records' does not say %zu, the number of records before it",
                           t->count);
    read_failure(r, json);
    if (r->failed)
        return;
    muster_trace_migrate_failure(t);
    t->complete = true;
    t->intact = is_intact(r, line, digest);
    if (muster_reader_next_line(r, &r->unread, &line))
        muster_reader_fail(r, "there is more after the last line of the trace");
}
