/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the members and their configs: see cluster_section.h. */
#include "sim/musterd/incident/cluster_section.h"

#include "config/node/core_config.h"
#include "config/yaml/document_edit.h"
#include "config/yaml/document_write.h"
#include "sim/musterd/incident/trial.h"
#include "sim/secrets/redaction.h"

#include <stdlib.h>

#define DEPTH_MAX 3 /* mappings that lie deeper in a config stay whole */

struct section {
    struct evidence *e;
    const struct muster_registry *registry;
    const struct muster_doc *root; /* a scenario with nothing but the section */
    char *meaning;                 /* all its configs with all their keys */
    LIST_OF(struct muster_doc_edit) edits;
};

static const char *write_edited(const struct section *x, struct muster_memory *m)
{
    const struct muster_document_style style = {0};
    size_t size;
    return muster_document_write(muster_doc_copy(x->root, x->edits.at, x->edits.count, m), &style,
                                 m, &size);
}

/* What the edited section means, from the heap; empty if it does not load. */
static char *write_meaning(const struct section *x)
{
    const size_t size = (size_t)(1 + MUSTER_CONFIGS_MAX) * MUSTER_CORE_CONFIG_TEXT_MAX;
    struct muster_memory m = {0};
    struct muster_text t = muster_text_in(muster_memory_need(size), size);
    struct muster_scenario *s = trial_load(write_edited(x, &m), x->registry, NULL);
    for (uint32_t i = 0; s && i < s->config_count; i++)
        muster_core_config_write(s->configs[i], &t);
    muster_redact_text(s ? s->redaction : NULL, t.at); /* as in the recordings */
    muster_scenario_free(s);
    muster_memory_free(&m);
    return t.at;
}

/* Keep an edit if the configs mean the same with it. */
static bool try_edit(struct section *x, const struct muster_doc *at, const struct muster_doc *with)
{
    *LIST_ADD(&x->edits) = (struct muster_doc_edit){at, with};
    char *meaning = write_meaning(x);
    const bool same = *meaning && strcmp(meaning, x->meaning) == 0;
    free(meaning);
    x->edits.count -= !same;
    return same;
}

/* "1500000000ns" becomes "1.5s". */
static void shorten_time(struct section *x, const struct muster_doc *node)
{
    const size_t digits = strspn(node->text, "0123456789");
    uint64_t length;
    char room[40];
    struct muster_text t = muster_text_in(room, sizeof room);
    if (node->quoted || strcmp(node->text + digits, "ns") != 0 ||
        muster_text_parse_u64((struct muster_bytes){(const uint8_t *)node->text, digits}, &length))
        return;
    muster_text_add_duration(&t, length);
    (void)try_edit(x, node, muster_doc_scalar(room, false, &x->e->memory));
}

static void simplify(struct section *x, const struct muster_doc *node, uint32_t depth)
{
    for (const struct muster_doc *one = node->first; one; one = one->next) {
        if (one->key && depth < DEPTH_MAX && try_edit(x, one, NULL))
            continue;
        if (one->kind == MUSTER_NODE_SCALAR)
            shorten_time(x, one);
        else
            simplify(x, one, depth + 1);
    }
}

/* A copy of a config with null for each key that only the first config has: a scenario merges the
 * two. A cluster that is running need not be allowed to found itself, but that of a scenario must,
 * so `bootstrap: false` goes. */
static const struct muster_doc *prepare_config(const struct muster_doc *config,
                                               const struct muster_doc *first,
                                               struct muster_memory *m)
{
    if (config->kind != MUSTER_NODE_MAPPING)
        return config;
    struct muster_doc *copy = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    for (const struct muster_doc *one = config->first; one; one = one->next)
        if (strcmp(one->key, "bootstrap") != 0 || !one->text || strcmp(one->text, "false") != 0)
            muster_doc_append(copy, one->key,
                              prepare_config(one, muster_doc_get(first, one->key), m), m);
    for (const struct muster_doc *one = first ? first->first : NULL; one && one->key;
         one = one->next)
        if (!muster_doc_get(copy, one->key))
            muster_doc_append(copy, one->key, muster_doc_scalar("null", false, m), m);
    return copy;
}

static const struct muster_doc *prepare_configs(const struct muster_doc *root,
                                                struct muster_memory *m)
{
    const struct muster_doc *cluster = muster_doc_get(root, "cluster");
    const struct muster_doc *first = muster_doc_get(cluster, "config");
    const struct muster_doc *others = muster_doc_get(cluster, "configs");
    struct muster_doc_edit edits[1 + MUSTER_CONFIGS_MAX] = {
        {first, prepare_config(first, NULL, m)}};
    size_t count = 1;
    for (const struct muster_doc *one = others ? others->first : NULL; one; one = one->next)
        edits[count++] = (struct muster_doc_edit){one, prepare_config(one, edits[0].with, m)};
    return muster_doc_copy(root, edits, count, m);
}

/* Members that run already are at different points of their renewals; the seed draws these. */
static const char *write_start(struct findings *f)
{
    const muster_dur spread = f->from_start ? f->start_spread : findings_config(f)->renew_every;
    const bool has_setup = f->timeline.count > 0 && f->timeline.at[0].is_setup;
    if (has_setup || spread < MUSTER_MILLISECOND)
        return "";
    return evidence_text(f->e, "  start: 0s..%s\n", evidence_duration(f->e, spread));
}

static const char *write_whole(struct findings *f)
{
    struct evidence *e = f->e;
    const char *voters =
        e->voters < e->members ? evidence_text(e, "  voters: %u\n", (unsigned)e->voters) : "";
    const char *text = evidence_text(e,
                                     "version: 2\nduration: 1d\ncluster:\n  nodes: [%s]\n%s%s"
                                     "  config: %s\n%s",
                                     findings_names(f, muster_member_set_first(e->members)),
                                     e->voters == 2 ? "  voters: 2\n" : voters, write_start(f),
                                     e->configs.at[f->config].text,
                                     f->other_configs.count > 0 ? "  configs:\n" : "");
    for (size_t i = 0; i < f->other_configs.count; i++)
        text = evidence_text(e, "%s    config%zu: %s\n", text, i + 2,
                             e->configs.at[f->other_configs.at[i]].text);
    return text;
}

/* Let the first config be the file at `path`. A scenario's cluster must be able to found itself. */
static void include_file(struct section *x, const struct muster_doc *first, const char *path,
                         bool forbids_founding)
{
    struct muster_memory *m = &x->e->memory;
    struct muster_doc *config = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    size_t i = 0;
    muster_doc_append(config, "include", muster_doc_scalar(path, true, m), m);
    if (forbids_founding)
        muster_doc_append(config, "bootstrap", muster_doc_scalar("null", false, m), m);
    while (i < x->edits.count && x->edits.at[i].at != first)
        i++;
    *(i < x->edits.count ? &x->edits.at[i] : LIST_ADD(&x->edits)) =
        (struct muster_doc_edit){first, config};
}

static void write_including(struct section *x, const struct muster_doc *first,
                            const char *path, const char *in_scenario, struct cluster_section *ret)
{
    struct muster_diagnostic error;
    include_file(x, first, path, false);
    struct muster_scenario *s = trial_load(write_edited(x, &x->e->memory), x->registry, &error);
    if (!s) {
        ret->error = evidence_text(x->e, "cannot include '%s': %s", in_scenario, error.text);
        return;
    }
    const bool forbids_founding =
        ((const struct muster_config *)s->config)->bootstrap == MUSTER_BOOTSTRAP_NO;
    muster_scenario_free(s);
    include_file(x, first, path, forbids_founding);
    char *meaning = write_meaning(x);
    if (strcmp(meaning, x->meaning) != 0)
        evidence_remark(x->e, evidence_text(x->e,
                                            "The settings in '%s' differ from the recorded ones, "
                                            "with which the incident was reproduced. The scenario "
                                            "runs with the file's.",
                                            in_scenario));
    free(meaning);
    include_file(x, first, in_scenario, forbids_founding);
    ret->in_file = strstr(write_edited(x, &x->e->memory), "cluster:");
}

struct cluster_section cluster_section_write(struct findings *f,
                                             const struct muster_registry *registry,
                                             const char *path, const char *in_scenario)
{
    struct cluster_section result = {0};
    struct evidence *e = f->e;
    struct muster_sources sources = {.sealed = true};
    struct muster_document document;
    struct muster_diagnostics *d = muster_memory_take(&e->memory, sizeof *d);
    const char *text = write_whole(f);
    const struct muster_source *source = muster_source_add(&sources, "cluster", text, strlen(text));
    if (muster_document_parse(&document, source, NULL, d) == 0) {
        const struct muster_doc *shown =
            muster_redact_document(e->secrets, document.root, &e->memory);
        struct section x = {e, registry, prepare_configs(shown, &e->memory)};
        const struct muster_doc *cluster = muster_doc_get(x.root, "cluster");
        const struct muster_doc *first = muster_doc_get(cluster, "config");
        const struct muster_doc *others = muster_doc_get(cluster, "configs");

        x.meaning = write_meaning(&x);
        if (!try_edit(&x, first, NULL))
            simplify(&x, first, 0);
        for (const struct muster_doc *one = others ? others->first : NULL; one; one = one->next)
            simplify(&x, one, 0);
        text = write_edited(&x, &e->memory);
        if (path)
            write_including(&x, first, path, in_scenario, &result);
        free(x.meaning);
        free(x.edits.at);
    }
    muster_document_free(&document);
    muster_sources_free(&sources);
    result.recorded = strstr(text, "cluster:");
    result.in_file = result.in_file ? result.in_file : result.recorded;
    return result;
}
