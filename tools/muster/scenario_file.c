/* SPDX-License-Identifier: Apache-2.0 */
/* Tells scenarios from other files in a folder: see scenario_file.h. */
#include "tools/muster/scenario_file.h"
#include "config/node/include.h"
#include "config/yaml/memory.h"
#include "sim/scenario/document_parts.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

bool muster_ends_with(const char *text, const char *end)
{
    size_t n = strlen(text), m = strlen(end);
    return n >= m && strcasecmp(text + n - m, end) == 0;
}

/* Fragments such as x.inc.yaml are included by scenarios. */
bool muster_may_be_scenario(const char *path)
{
    static const char *const ends[] = {".yaml", ".yml", ".json", NULL};
    for (const char *const *end = ends; *end; end++) {
        const size_t stem = strlen(path) - strlen(*end);
        if (muster_ends_with(path, *end))
            return stem < 4 || strncasecmp(path + stem - 4, ".inc", 4) != 0;
    }
    return false;
}

/* `include` may be all that marks a file as a scenario, so a typo in it must not skip the test. */
static bool misspells_include(const struct muster_doc *root)
{
    static const char *const sections[] = {"timeline", "cluster", "expect",     "always", "seeds",
                                           "workload", "finally", "parameters", NULL};
    bool has_section = false, has_typo = false;
    for (const struct muster_doc *one = root->first; one && one->key; one = one->next) {
        has_section |= muster_word_is_one_of(one->key, sections);
        has_typo |= strcmp(one->key, "include") != 0 && strcmp(one->key, "exclude") != 0 &&
                    muster_suggest(one->key, (const char *const[]){"include", NULL});
    }
    return has_section && has_typo;
}

bool muster_is_scenario_file(const char *path, bool configs)
{
    const bool yaml = muster_ends_with(path, ".yaml");
    struct muster_diagnostics *unheard = calloc(1, sizeof *unheard);
    struct muster_sources sources = {0};
    struct muster_document doc = {0};
    bool found = yaml; /* errors of a file that cannot be read are shown when it is loaded */
    const struct muster_source *source =
        unheard ? muster_source_open(&sources, path, unheard, (struct muster_mark){0}) : NULL;
    if (source && muster_document_parse_raw(&doc, source, unheard) == 0 && doc.root) {
        bool version = muster_doc_get(doc.root, "version"),
             duration = muster_doc_get(doc.root, "duration");
        bool config = configs && muster_file_kind(doc.root) != MUSTER_FILE_SCENARIO;
        bool includes = muster_doc_get(doc.root, "include"); /* which may bring them */
        bool fragments = includes && (strstr(source->text, ".inc.yaml") || /* not another tool's */
                                      muster_doc_get(doc.root, "timeline"));
        found =
            config || fragments || (yaml ? version || duration || includes : version && duration);
        found |= misspells_include(doc.root);
        found &= duration || !muster_doc_get(doc.root, "services"); /* a Compose file */
    } else if (source) { /* a scenario with a syntax error must not be passed over */
        found |= strstr(source->text, "version") && strstr(source->text, "duration");
    }
    muster_document_free(&doc);
    muster_sources_free(&sources);
    free(unheard);
    return found;
}

bool muster_is_scenario_text(const char *text, size_t size)
{
    struct muster_memory memory = {0};
    struct muster_diagnostics *unheard = muster_memory_take(&memory, sizeof *unheard);
    struct muster_sources sources = {0};
    struct muster_document doc = {0};
    const struct muster_source *source = muster_source_add(&sources, "", text, size);
    bool found;
    if (muster_document_parse_raw(&doc, source, unheard) == 0 && doc.root)
        found = muster_doc_get(doc.root, "duration") ||
                (muster_doc_get(doc.root, "include") &&
                 muster_file_kind(doc.root) == MUSTER_FILE_SCENARIO);
    else /* the scenario in a trace has no line of its own */
        found = strstr(source->text, "\nduration:") != NULL;
    muster_document_free(&doc);
    muster_sources_free(&sources);
    muster_memory_free(&memory);
    return found;
}
