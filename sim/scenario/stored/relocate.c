/* SPDX-License-Identifier: Apache-2.0 */
/* See relocate.h. The location of the source NAME is the text of a later source, "--at NAME".
 * A source with secrets is replaced by "--omitted NAME", whose text is its checksum. */
#include "sim/scenario/stored/relocate.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/document_write.h"
#include "config/yaml/path_beside.h"
#include "core/base/crc32c.h"
#include "sim/document/document_parts.h"
#include "sim/scenario.h"
#include "trace/host_machine.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOCATION "--at "
#define OMITTED  "--omitted "
#define KEY      "directory"

/* Null if the text does not start with the prefix. */
static const char *after(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

const char *muster_path_from(const char *file, const char *target, struct muster_memory *m)
{
    char directory[PATH_MAX];
    size_t common = 0;
    if (!realpath(muster_path_beside(m, file, "."), directory))
        return target;
    const char *from = muster_text_joined(directory, "/", m);
    const char *to = muster_text_joined(target, "/", m);
    for (size_t i = 0; from[i] && from[i] == to[i]; i++)
        common = from[i] == '/' ? i + 1 : common;
    if (common <= 1)
        return target;
    to += common;
    for (from += common; *from; from++)
        to = *from == '/' ? muster_text_joined("../", to, m) : to;
    return *to ? muster_memory_copy(m, to, strlen(to) - 1) : ".";
}

/* ---- scenarios: the text is edited in place, which keeps comments and line numbers ---- */

static const char *find_mark(const char *at, struct muster_mark mark)
{
    for (uint32_t line = 1; *at && line < mark.line; at++)
        line += *at == '\n';
    for (uint32_t column = 1; *at && column < mark.column;)
        column += (*++at & 0xc0) != 0x80;
    return at;
}

static const char *skip_quoted(const char *at)
{
    const char quote = *at++;
    while (*at && (*at != quote || at[1] == quote))
        at += at[1] && *at == (quote == '"' ? '\\' : quote) ? 2 : 1;
    return at + (*at != 0);
}

struct edit {
    const char *file, *text;
    const char *done, *rest; /* the result so far, and the end of `text` that follows it */
    struct muster_memory *memory;
};

static void relocate_config(struct edit *e, const struct muster_doc *config)
{
    struct muster_memory *m = e->memory;
    const struct muster_doc *node = muster_doc_get(config, KEY);
    const struct muster_doc *configs = muster_doc_get(config, "configs"); /* of a group */
    for (const struct muster_doc *one = configs ? configs->first : NULL; one; one = one->next)
        relocate_config(e, one);
    if (!node || !node->text || node->text[0] != '/')
        return;
    const char *at = find_mark(e->text, node->mark);
    if (at < e->rest || (*at != '"' && *at != '\''))
        return; /* muster has not written it */
    const char *before = muster_memory_copy(m, e->rest, (size_t)(at - e->rest));
    e->done = muster_text_joined(e->done, before, m);
    const char *path = muster_path_from(e->file, node->text, m);
    e->done = muster_text_joined(e->done, muster_document_string(path, m), m);
    e->rest = skip_quoted(at);
}

const char *muster_relocate_scenario(const char *text, const char *file, struct muster_memory *m)
{
    struct edit e = {.file = file, .text = text, .done = "", .rest = text, .memory = m};
    struct muster_sources sources = {0};
    struct muster_document doc;
    if (!strstr(text, KEY))
        return text;
    (void)muster_document_parse(&doc, muster_source_add(&sources, file, text, strlen(text)), NULL,
                                muster_memory_take(m, sizeof(struct muster_diagnostics)));
    const struct muster_doc *cluster = muster_doc_get(doc.root, "cluster");
    const bool has_programs = muster_doc_runs_programs(doc.root);
    for (const struct muster_doc *at = has_programs ? cluster->first : NULL; at; at = at->next) {
        if (strcmp(at->key, "config") == 0)
            relocate_config(&e, at);
        else /* `configs` or `groups` */
            for (const struct muster_doc *one = at->first; one; one = one->next)
                relocate_config(&e, one);
    }
    muster_document_free(&doc);
    muster_sources_free(&sources);
    return muster_text_joined(e.done, e.rest, m);
}

/* ---- traces ---- */

bool muster_source_is_location(const struct muster_source *source)
{
    return after(source->path, LOCATION) != NULL;
}

const char *muster_source_file(const struct muster_source *source)
{
    for (const struct muster_source *s = source->next; s; s = s->next) {
        const char *name = after(s->path, LOCATION);
        if (name && strcmp(name, source->path) == 0)
            return s->text;
    }
    const char *change = after(source->path, MUSTER_SOURCE_WITH);
    return !change ? source->path : muster_scenario_is_assignment(change) ? "" : change;
}

static const char *checksum(const struct muster_source *s, struct muster_memory *m)
{
    return muster_doc_of_number(muster_crc32c(0, s->text, s->size), m)->text;
}

const char *muster_source_shown_name(const struct muster_source *s, struct muster_memory *m)
{
    const char *with = s->is_secret ? strstr(s->path, MUSTER_SOURCE_WITH) : NULL;
    if (!with || !muster_scenario_is_assignment(with + strlen(MUSTER_SOURCE_WITH)))
        return s->path;
    return muster_text_joined(muster_memory_copy(m, s->path, strcspn(s->path, "=")), "=****", m);
}

void muster_source_record(struct muster_sources *to, const struct muster_source *s)
{
    struct muster_memory m = {0};
    const char *name = muster_source_shown_name(s, &m);
    const char *sum = s->is_secret && !after(muster_source_file(s), "--") ? checksum(s, &m) : NULL;
    if (sum)
        muster_source_add(to, muster_text_joined(OMITTED, name, &m), sum, strlen(sum));
    else
        muster_source_add(to, name, s->text, s->size);
    muster_memory_free(&m);
}

void muster_locations_record(struct muster_sources *to, const struct muster_sources *from,
                             const char *trace)
{
    struct muster_memory m = {0};
    char directory[PATH_MAX];
    for (const struct muster_source *s = from->first; s; s = s->next) {
        const char *file = muster_source_file(s);
        if (after(s->path, LOCATION) || strcmp(s->path, MUSTER_MACHINE_SOURCE) == 0)
            continue; /* of the trace that the scenario came from */
        muster_source_record(to, s);
        if (after(trace, "/proc/") || after(trace, "/dev/") || /* a temporary file */
            after(file, "--") || !realpath(muster_path_beside(&m, file, "."), directory))
            continue;
        const char *name = muster_text_joined("/", muster_path_name(file), &m);
        const char *path = muster_text_joined(muster_path_from(trace, directory, &m), name, &m);
        muster_source_add(to, muster_text_joined(LOCATION, muster_source_shown_name(s, &m), &m),
                          path, strlen(path));
    }
    muster_memory_free(&m);
}

/* Read an omitted source from its place relative to the trace, or else to the working directory. */
static void read_omitted(struct muster_sources *to, const struct muster_source *omitted,
                         const char *trace, struct muster_memory *m, struct muster_diagnostics *d)
{
    struct muster_sources disk = {0};
    struct muster_source named = {.path = omitted->path + strlen(OMITTED)};
    const char *name = muster_source_file(&named);
    named.next = omitted->next;
    const char *beside = muster_path_beside(m, trace, muster_source_file(&named));
    const struct muster_source *file =
        muster_source_open(&disk, access(beside, F_OK) == 0 ? beside : name,
                           &(struct muster_diagnostics){0}, (struct muster_mark){0});
    if (!file) {
        d->io = true;
        muster_complain_of(d, MUSTER_SEVERITY_ERROR, trace, 0,
                           "cannot read '%.100s', which this trace leaves out because it has "
                           "secrets; run this in the directory where the scenario was run",
                           name);
        return;
    }
    if (strcmp(checksum(file, m), omitted->text) != 0)
        muster_complain_of(d, MUSTER_SEVERITY_NOTE, trace, 0,
                           "'%.150s' has changed since this trace was recorded", name);
    muster_source_add(to, named.path, file->text, file->size);
    muster_sources_free(&disk);
}

bool muster_locations_restore(struct muster_sources *to, const struct muster_sources *from,
                              const char *trace, struct muster_diagnostics *d)
{
    const uint32_t errors = d->errors;
    struct muster_memory m = {0};
    for (const struct muster_source *s = from->first; s; s = s->next) {
        const char *path = after(s->path, LOCATION) ? muster_path_beside(&m, trace, s->text) : NULL;
        if (after(s->path, OMITTED))
            read_omitted(to, s, trace, &m, d);
        else if (!path)
            muster_source_add(to, s->path, s->text, s->size);
        else if (access(path, F_OK) == 0)
            muster_source_add(to, s->path, path, strlen(path));
    }
    to->sealed = true;
    muster_memory_free(&m);
    return d->errors == errors;
}
