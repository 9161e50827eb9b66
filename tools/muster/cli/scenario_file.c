/* SPDX-License-Identifier: Apache-2.0 */
/* Tells scenarios from other files in a folder: see scenario_file.h. */
#include "config/node/include.h"
#include "config/yaml/memory.h"
#include "config/yaml/path_beside.h"
#include "sim/document/document_parts.h"
#include "tools/muster/cli/scenario_file.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DEPTH_MAX 8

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

/* A scenario in UTF-16 cannot be loaded, but skipping it would pass a test that never ran. */
static bool is_wide_scenario(const struct muster_source *source)
{
    static const char key[] = "d\0u\0r\0a\0t\0i\0o\0n";
    static const char wider[] = "d\0\0\0u\0\0\0r\0\0\0a\0\0\0t\0\0\0i\0\0\0o\0\0\0n";
    return memmem(source->text, source->size, key, sizeof key - 1) ||
           memmem(source->text, source->size, wider, sizeof wider - 1);
}

static bool is_scenario(const char *path, bool configs, uint32_t depth);

/* Other tools also have `version`, `duration` or `include`, but not along with this. */
static bool has_more_of_a_scenario(const struct muster_doc *root, uint32_t depth)
{
    static const char *const keys[] = {"timeline", "expect",  "always",   "eventually",
                                       "finally",  "finding", "workload", NULL};
    const struct muster_doc *include = muster_doc_get(root, "include");
    struct muster_memory m = {0};
    bool found = muster_doc_get(muster_doc_get(root, "cluster"), "process");
    for (const struct muster_doc *one = root->first; one; one = one->next)
        found |= muster_word_is_one_of(one->key, keys);
    for (const struct muster_doc *name = include && include->first ? include->first : include;
         name && name->text && !found && depth < DEPTH_MAX; name = name->key ? NULL : name->next)
        found = strstr(name->text, ".inc.") ||
                is_scenario(muster_path_beside(&m, name->mark.source->path, name->text), false,
                            depth + 1);
    muster_memory_free(&m);
    return found;
}

bool muster_is_scenario_file(const char *path, bool configs)
{
    return is_scenario(path, configs, 0);
}

/* depth: of includes. An included file must show what it is, whatever its name. */
static bool is_scenario(const char *path, bool configs, uint32_t depth)
{
    const bool yaml = depth == 0 && muster_ends_with(path, ".yaml");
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
        found = config || (version && duration) ||
                ((version || duration || includes) &&
                 (yaml || has_more_of_a_scenario(doc.root, depth)));
        found |= misspells_include(doc.root);
        found &= duration || !muster_doc_get(doc.root, "services"); /* a Compose file */
    } else if (source) { /* a scenario with a syntax error must not be passed over */
        found |= strstr(source->text, "version") && strstr(source->text, "duration");
        found |= depth == 0 && is_wide_scenario(source);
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
