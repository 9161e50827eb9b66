/* SPDX-License-Identifier: Apache-2.0 */
/* Turns stored scenarios into inputs: a corpus, and the findings of earlier campaigns or shards. */
#include "sim/campaign/fuzz.h"

#include "config/yaml/path_beside.h"
#include "config/yaml/source_text.h"
#include "sim/hosts.h"
#include "sim/scenario/stored/finding_key.h"

#include <assert.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

const char *muster_fuzz_text_of(const struct muster_fuzz *x, uint32_t input,
                                char room[static MUSTER_PLAN_TEXT_MAX])
{
    if (x->text[input])
        return x->text[input];
    muster_plan_write(&x->plans[input], room);
    return room;
}

/* ---- files that are not plans ---- */

/* The frame of the user's scenario from which a finding comes, or null. If none has its file,
 * which may be in another checkout, the name decides. */
static const struct muster_plan_frame *find_frame(const struct muster_fuzz *x,
                                                  const struct muster_scenario *finding)
{
    const uint64_t origin = muster_fuzz_stored_origin(x, finding);
    const struct muster_plan_frame *namesake = NULL;
    for (uint32_t i = 0; i < x->frame_count; i++) {
        if (!x->frames[i].scenario || !muster_finding_comes_from(finding, x->frames[i].name))
            continue;
        if (muster_fuzz_origins_agree(origin, muster_fuzz_frame_origin(x, i)))
            return &x->frames[i];
        namesake = namesake ? namesake : &x->frames[i];
    }
    return namesake;
}

const struct muster_doc *muster_fuzz_with_current_script(const struct muster_fuzz *x,
                                                         const struct muster_scenario *finding,
                                                         struct muster_memory *m)
{
    static const char *const code[] = {"script", "modules", NULL};
    const struct muster_plan_frame *frame = find_frame(x, finding);
    const struct muster_doc *old = muster_doc_get(finding->root, "cluster");
    if (!frame || !old || !muster_doc_get(frame->cluster, "script"))
        return finding->root;
    struct muster_doc *cluster = muster_doc_without(old, code, m);
    for (const struct muster_doc *one = frame->cluster->first; one; one = one->next)
        if (muster_word_is_one_of(one->key, code))
            muster_doc_append(cluster, one->key, one, m);
    return muster_doc_copy(finding->root, &(struct muster_doc_edit){old, cluster}, 1, m);
}

/* The paths of a finding are relative, and shards are often copied elsewhere for the merge. Load
 * such a finding again, with the frame's scenario as its origin. Null if it has not moved. */
static struct muster_scenario *load_moved(const struct muster_fuzz *x,
                                          const struct muster_scenario *s,
                                          const struct muster_plan_frame *frame,
                                          struct muster_memory *m)
{
    char directory[PATH_MAX];
    struct muster_document doc;
    struct muster_sources sources = {0};
    struct muster_scenario *moved = NULL;
    struct muster_diagnostics *unheard = muster_memory_take(m, sizeof *unheard);
    (void)muster_document_parse(&doc, s->sources.first, NULL, unheard);
    const struct muster_doc *link = muster_doc_get(doc.root, "origin");
    const struct muster_doc *file = muster_doc_get(link, "file");
    if (file && file->text && access(muster_path_beside(m, s->path, file->text), F_OK) != 0 &&
        getcwd(directory, sizeof directory)) {
        const char *origin =
            muster_path_beside(m, muster_text_joined(directory, "/", m), frame->scenario->path);
        struct muster_doc *current =
            muster_doc_without(link, (const char *const[]){"file", "hash", NULL}, m);
        muster_doc_append(current, "file", muster_doc_scalar(origin, true, m), m);
        const char *text =
            muster_doc_yaml(muster_doc_copy(doc.root, &(struct muster_doc_edit){link, current}, 1,
                                            m), m);
        muster_source_add(&sources, s->path, text, strlen(text));
        moved = muster_scenario_load(s->path, &sources, x->registry, unheard);
    }
    muster_sources_free(&sources);
    muster_document_free(&doc);
    return moved;
}

/* A text that runs the current code under any path. It keeps the heading, which says whether the
 * finding has been shrunk. */
static const char *portable_text(const struct muster_fuzz *x, const struct muster_scenario *s,
                                 const struct muster_plan_frame *frame, struct muster_memory *m)
{
    const char *text = muster_source_tidy_text(s->sources.first, m);
    struct muster_scenario *moved =
        frame && frame->real_programs ? load_moved(x, s, frame, m) : NULL;
    const struct muster_doc *root = muster_doc_get(s->root, "include")
                                        ? muster_scenario_flat(s, m)
                                        : muster_fuzz_with_current_script(x, moved ? moved : s, m);
    if (root != s->root || s->sources.first->next || muster_host_of(s)->pin_paths)
        text = muster_text_joined(muster_text_heading(text, m), muster_doc_yaml(root, m), m);
    muster_scenario_free(moved);
    return text;
}

/* Returns null, or why the scenario cannot be an input. */
static const char *load_as_is(struct muster_fuzz *x, uint32_t input,
                              const struct muster_scenario *s, struct muster_memory *m)
{
    if (s->expect_failure)
        return "it expects a failure";
    const struct muster_plan_frame *frame = find_frame(x, s);
    const char *text = portable_text(x, s, frame, m);
    struct muster_scenario *alone = muster_scenario_of_text(s->path, text, x->registry, NULL);
    if (!alone)
        return "it has another cluster and needs other files";
    muster_scenario_free(alone);
    memset(&x->plans[input], 0, sizeof x->plans[input]);
    x->plans[input].seed = s->seed_first;
    if (frame)
        x->frame_of[input] = (uint32_t)(frame - x->frames);
    x->sources[input].origin =
        frame ? muster_fuzz_frame_origin(x, x->frame_of[input]) : muster_fuzz_stored_origin(x, s);
    x->text[input] = memcpy(muster_memory_need(strlen(text) + 1), text, strlen(text) + 1);
    x->generation++;
    return NULL;
}

/* ---- any file ---- */

static void read_report(struct muster_fuzz *x, uint32_t input, const struct muster_scenario *s)
{
    struct muster_fuzz_source *source = &x->sources[input];
    struct muster_failure_key key;
    struct muster_shard_state shard;
    if (!muster_failure_key_read(s, s->sources.first->text, &key))
        return;
    const bool diverges = key.cause == MUSTER_CAUSE_DIVERGED;
    const char *message = muster_finding_of(s->root).message;
    x->orders[input].is_checked |= diverges;
    if (!message || !muster_shard_state_beside(source->path, &shard))
        return;
    if (diverges)
        source->reported = MUSTER_CAUSE_DIVERGED;
    else if (shard.finding_code > 0)
        source->reported = shard.finding_code == MUSTER_REPORT_UNMET ? MUSTER_CAUSE_UNMET
                                                                     : MUSTER_CAUSE_VIOLATION;
    snprintf(source->property, sizeof source->property, "%s", key.property);
    snprintf(source->identity, sizeof source->identity, "%s", muster_finding_of(s->root).identity);
    source->evidence = muster_finding_of(s->root).evidence;
    snprintf(source->message, sizeof source->message, "%s", message);
}

/* A plan fits any frame of its name that has the same nodes, so its own must be tried first. */
static uint32_t first_frame_to_try(const struct muster_fuzz *x, const struct muster_scenario *s)
{
    bool has_namesakes = false;
    for (uint32_t i = 0; x->subjects && i < x->frame_count; i++)
        has_namesakes |= x->subjects[i].label != NULL;
    const struct muster_plan_frame *frame = s && has_namesakes ? find_frame(x, s) : NULL;
    return frame ? (uint32_t)(frame - x->frames) : 0;
}

bool muster_fuzz_load_input(struct muster_fuzz *x, uint32_t input, const char *path)
{
    struct muster_memory m = {0};
    struct muster_sources sources = {0};
    const char *problem = "it does not load";
    struct muster_scenario *s = muster_scenario_load(
        path, &sources, x->registry, muster_memory_take(&m, sizeof(struct muster_diagnostics)));
    const uint32_t first = first_frame_to_try(x, s);
    for (uint32_t i = 0; s && i < x->frame_count && problem; i++) {
        x->frame_of[input] = (first + i) % x->frame_count;
        if (muster_plan_read(&x->plans[input], &x->frames[x->frame_of[input]], s))
            problem = NULL;
    }
    if (s && problem)
        problem = load_as_is(x, input, s, &m);
    x->sources[input].path = path;
    if (s && !problem)
        read_report(x, input, s);
    else if (x->left_out++ == 0)
        snprintf(x->left_out_first, sizeof x->left_out_first, "'%s' is left out: %s", path,
                 problem);
    muster_scenario_free(s);
    muster_sources_free(&sources);
    muster_memory_free(&m);
    return !problem;
}
