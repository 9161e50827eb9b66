/* SPDX-License-Identifier: Apache-2.0 */
/* Those releases wrote the config as one line that begins with CONFIG: see old_recordings.h. */
#include "core/banned.h"

#include "config/document.h"
#include "config/yaml/memory.h"
#include "sim/trace/old_recordings.h"

#define CONFIG    "\n  config: {"
#define AUTHORITY "authority: store, "

static bool has_word(const struct muster_doc *mapping, const char *key, const char *word)
{
    const struct muster_doc *value = muster_doc_get(mapping, key);
    return value && value->text && strcmp(value->text, word) == 0;
}

static bool lacks_authority(const struct muster_source *s)
{
    struct muster_document document;
    bool lacks = false;
    if (muster_document_parse(&document, s, NULL, &(struct muster_diagnostics){0}) == 0) {
        const struct muster_doc *config =
            muster_doc_get(muster_doc_get(document.root, "cluster"), "config");
        const struct muster_doc *coordinator = muster_doc_get(config, "coordinator");
        lacks = !muster_doc_get(config, "authority") && !has_word(coordinator, "type", "local") &&
                !has_word(coordinator, "wire", "astra");
    }
    muster_document_free(&document);
    return lacks;
}

void muster_trace_migrate_recording(struct muster_trace *t)
{
    const struct muster_source *s = t->sources.first;
    /* The releases from 0.1.0 to 0.9.0 have a minor version of one digit. */
    const bool is_old = t->version[0] == '0' && strlen(t->version) == strlen("0.9.0");
    if (!is_old || !muster_trace_is_recording(t) || t->voters != 1 || !s || s->next)
        return;
    const char *config = strstr(s->text, CONFIG);
    if (!config || !lacks_authority(s))
        return;
    const size_t head = (size_t)(config - s->text) + strlen(CONFIG), added = strlen(AUTHORITY);
    struct muster_memory m = {0};
    struct muster_sources migrated = {.sealed = t->sources.sealed};
    char *text = muster_memory_take(&m, s->size + added);
    memcpy(text, s->text, head);
    memcpy(text + head, AUTHORITY, added);
    memcpy(text + head + added, s->text + head, s->size - head);
    muster_source_add(&migrated, s->path, text, s->size + added);
    muster_memory_free(&m);
    muster_sources_free(&t->sources);
    t->sources = migrated;
}
