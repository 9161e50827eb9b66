/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the files of a campaign: corpus, findings, and the number of the next input. */
#include "config/yaml/document_write.h"
#include "config/yaml/inert_text.h"
#include "core/base/text.h"
#include "sim/history/history_properties.h"
#include "sim/runner/atomic_file.h"
#include "sim/runner/fuzz.h"
#include "sim/scenario/finding_key.h"
#include "sim/scenario/origin.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PATH_SIZE 512
/* The search around a finding gets as many runs as it took to find it, within these limits. */
#define SEARCH_RUNS_MIN 10
#define SEARCH_RUNS_MAX 50

/* origin: the scenario that the text derives from; may be null. */
static int write_file(const struct muster_fuzz *x, const char *path, const char *comment,
                      const char *text, const struct muster_sources *origin)
{
    struct muster_memory memory = {0};
    FILE *out = muster_atomic_open(path);
    if (out)
        fprintf(out, "%s%s", comment, muster_stored_scenario(text, path, origin, &memory));
    muster_memory_free(&memory);
    if (muster_atomic_commit(out, path, false))
        return 0;
    x->say("cannot write '%s': %s", path, strerror(errno));
    return MUSTER_EXIT_IO;
}

/* ---- the corpus ---- */

static uint64_t hash_of(const char *text)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325);
    for (; *text; text++)
        hash = (hash ^ (uint8_t)*text) * UINT64_C(0x100000001b3);
    return hash;
}

int muster_fuzz_save_plan(const struct muster_fuzz *x, const struct muster_plan *p)
{
    static char text[MUSTER_PLAN_TEXT_MAX];
    char path[PATH_SIZE];
    if (!x->request.corpus)
        return 0;
    muster_plan_write(p, text);
    snprintf(path, sizeof path, "%s/%016" PRIx64 ".yaml", x->request.corpus, hash_of(text));
    if (access(path, F_OK) == 0)
        return 0;
    return write_file(x, path, "", text, p->scenario ? &p->scenario->sources : NULL);
}

static void next_path(const struct muster_fuzz *x, char path[PATH_SIZE])
{
    snprintf(path, PATH_SIZE, "%s/next", x->request.corpus);
}

int muster_fuzz_save_next(const struct muster_fuzz *x, uint64_t next)
{
    char path[PATH_SIZE], text[32];
    if (!x->request.corpus)
        return 0;
    next_path(x, path);
    snprintf(text, sizeof text, "%" PRIu64 "\n", next);
    return write_file(x, path, "", text, NULL);
}

uint64_t muster_fuzz_load_next(const struct muster_fuzz *x)
{
    char path[PATH_SIZE], text[32] = "";
    uint64_t next = 0;
    next_path(x, path);
    FILE *in = fopen(path, "re");
    if (!in)
        return 0;
    if (fgets(text, sizeof text, in))
        text[strcspn(text, "\n")] = 0;
    (void)fclose(in);
    (void)muster_text_parse_u64((struct muster_bytes){(const uint8_t *)text, strlen(text)}, &next);
    return next <= MUSTER_INTEGER_MAX ? next : 0;
}

/* ---- findings ---- */

/* Read a whole file. Null if that fails. The caller frees the text. */
static char *read_file(const char *path)
{
    struct stat st;
    FILE *in = fopen(path, "re");
    if (!in)
        return NULL;
    const size_t size = fstat(fileno(in), &st) == 0 ? (size_t)st.st_size : 0;
    char *text = malloc(size + 1);
    if (text)
        text[fread(text, 1, size, in)] = 0;
    (void)fclose(in);
    return text;
}

static const struct muster_sources *origin_of(const struct muster_fuzz *x,
                                              const struct muster_fuzz_failure *failure)
{
    const struct muster_plan_frame *frame = &x->frames[failure->frame];
    const bool is_ours = strcmp(x->findings[failure->finding].scenario, frame->name) == 0;
    return is_ours && frame->adapts ? &frame->scenario->sources : NULL;
}

/* After a timeout has grown, the bug needs longer faults. But a run may only get longer if the
 * scenario sets no time for the end of the faults or for a check, as a script or a test may. */
static bool may_run_longer(const struct muster_plan_frame *frame, const char *property)
{
    bool is_timeless = strcmp(property, "no_job_twice") == 0 || strcmp(property, "one_leader") == 0;
    for (uint32_t i = 0; i < MUSTER_HISTORY_RULES; i++)
        is_timeless |= strcmp(property, muster_history_properties[i].name) == 0;
    return is_timeless && frame->bounds.until == 0 && frame->scenario->entry_count == 0;
}

/* A plan has only `until`. Shrinking and later searches need the scenario's other bounds, too. */
static const struct muster_doc *with_bounds(const struct muster_doc *plan,
                                            const struct muster_plan_frame *frame,
                                            struct muster_memory *m)
{
    static const char *const settled[] = {"until", "config", NULL};
    const struct muster_doc *old = muster_doc_get(plan, "fuzz");
    const struct muster_doc *given =
        frame->adapts ? muster_doc_get(frame->scenario->root, "fuzz") : NULL;
    if (!given)
        return plan;
    struct muster_doc *bounds = muster_doc_without(given, settled, m);
    muster_doc_append(bounds, "until", muster_doc_get(old, "until"), m);
    return muster_doc_copy(plan, &(struct muster_doc_edit){old, bounds}, 1, m);
}

static const struct muster_doc *as_finding(const struct muster_fuzz *x,
                                           const struct muster_fuzz_failure *failure,
                                           uint64_t runs_needed, const struct muster_doc *plan,
                                           struct muster_memory *m)
{
    const struct muster_plan_frame *frame = &x->frames[failure->frame];
    const struct muster_run_result *result = &failure->result;
    struct muster_finding f = {.scenario = frame->name,
                               .property = result->property,
                               .message = result->text};
    if (runs_needed > 0 && frame->adapts && frame->real_programs &&
        result->code <= MUSTER_REPORT_UNMET) {
        f.search_runs = (uint32_t)muster_time_min(muster_time_max(runs_needed, SEARCH_RUNS_MIN),
                                                  SEARCH_RUNS_MAX);
        f.search_duration = may_run_longer(frame, f.property) ? 2 * frame->scenario->duration : 0;
    }
    return muster_finding_set(with_bounds(plan, frame, m), &f, muster_fuzz_own_entries(frame), m);
}

/* The scenario of a failed input, with its identity and in block style. Plans have a line for each
 * section, for speed. runs_needed: 0 if it gets no search of its own. */
static const char *readable_text(const struct muster_fuzz *x,
                                 const struct muster_fuzz_failure *failure, uint64_t runs_needed,
                                 struct muster_memory *m)
{
    static char room[MUSTER_PLAN_TEXT_MAX];
    struct muster_sources sources = {.sealed = true};
    struct muster_document doc;
    if (failure->text)
        return failure->text;
    const char *text = room;
    size_t size = muster_plan_write(&failure->plan, room);
    if (muster_document_parse(&doc, muster_source_add(&sources, "plan.yaml", text, size), NULL,
                              muster_memory_take(m, sizeof(struct muster_diagnostics))) == 0)
        text = muster_document_write(as_finding(x, failure, runs_needed, doc.root, m),
                                     &(struct muster_document_style){0}, m, &size);
    muster_document_free(&doc);
    muster_sources_free(&sources);
    return text;
}

static void write_comment(char *text, size_t size, const struct muster_run_result *result)
{
    char why[sizeof result->text];
    snprintf(why, sizeof why, "%s", result->text);
    for (char *c = why; *c; c++)
        *c = (unsigned char)*c < ' ' ? ' ' : *c;
    snprintf(text, size, "# Found by muster fuzz: %s\n# %s\n", result->property, why);
    for (const char *line = result->difference; *line;) {
        const size_t used = strlen(text), length = strcspn(line, "\n");
        snprintf(text + used, size - used, "# %.*s\n", (int)length, line);
        line += length + (line[length] != 0);
    }
    muster_inert_comment(text);
}

/* Shrink the text of a failing plan. False if it should stay as it is. */
static bool shrink_plan(const struct muster_fuzz *x, const char *plan, uint64_t seed,
                        const struct muster_fuzz_finding *f, struct muster_memory *memory,
                        struct muster_shrink_result *ret)
{
    struct muster_sources sources = {.sealed = true};
    struct muster_diagnostics *d = muster_memory_take(memory, sizeof *d);
    if (!x->request.shrinks || f->code == MUSTER_REPORT_DIVERGED)
        return false;
    muster_source_add(&sources, "plan.yaml", plan, strlen(plan));
    const struct muster_shrink_request request = {
        .root = muster_scenario_resolve("plan.yaml", &sources, memory, d),
        .path = "muster fuzz",
        .output = f->path,
        .program = x->program,
        .seed = seed,
        .property = f->property,
    };
    bool shrunk = request.root && muster_fuzz_shrink(x, &request, memory, ret);
    muster_sources_free(&sources);
    return shrunk;
}

/* Find an earlier finding that shrank to the same: 1 + its index, or 0. Only musterd's findings
 * can, because others keep their symptom. */
static uint32_t find_same(const struct muster_fuzz *x, const struct muster_fuzz_finding *f)
{
    for (uint32_t i = 0; i < x->settled; i++) {
        const struct muster_fuzz_finding *other = &x->findings[i];
        if (other->path[0] && strcmp(other->shrunk, f->shrunk) == 0)
            return i + 1;
    }
    return 0;
}

/* Write the n-th path for a finding: PROPERTY-SEED.yaml, PROPERTY-SEED-2.yaml, … */
static void name_finding(const struct muster_fuzz *x, const struct muster_fuzz_finding *f,
                         uint64_t seed, uint32_t n, char path[static sizeof f->path])
{
    char more[16] = "";
    if (n > 1)
        snprintf(more, sizeof more, "-%u", (unsigned)n);
    snprintf(path, sizeof f->path, "%.*s/%.32s-%" PRIu64 "%s.yaml", MUSTER_FUZZ_FOLDER_MAX,
             x->request.out, f->property, seed, more);
}

static void drop_draft(struct muster_fuzz_finding *f)
{
    if (f->path[0])
        unlink(f->path);
    f->path[0] = 0;
}

/* A restarted shard finds its own findings again. They stay where they are. */
static bool is_in_place(const struct muster_fuzz *x, const struct muster_fuzz_failure *failure)
{
    const char *path = failure->source.path;
    const size_t size = strlen(x->request.out);
    return x->request.is_shard && path && strlen(path) < sizeof x->findings->path &&
           strncmp(path, x->request.out, size) == 0 &&
           strrchr(path, '/') == path + size - (path[size - 1] == '/');
}

/* Read a finding without the line that contains its own path. Null if it cannot be read. */
static char *read_nameless(const char *path)
{
    char *text = read_file(path);
    char *line = text ? strstr(text, "\n# Again: ") : NULL;
    if (line) {
        const char *rest = line + 1 + strcspn(line + 1, "\n");
        memmove(line, rest, strlen(rest) + 1);
    }
    return text;
}

/* If an earlier campaign has written the same finding under another number, keep that file instead.
 */
static void reuse_earlier_finding(const struct muster_fuzz *x, struct muster_fuzz_finding *f)
{
    char path[sizeof f->path];
    char *text = is_in_place(x, x->queue) ? NULL : read_nameless(f->path);
    for (uint32_t n = 1; text; n++) {
        name_finding(x, f, x->queue->plan.seed, n, path);
        if (strcmp(path, f->path) == 0)
            break;
        char *earlier = read_nameless(path);
        bool alike = earlier && strcmp(earlier, text) == 0;
        free(earlier);
        if (!alike)
            continue;
        drop_draft(f);
        memcpy(f->path, path, sizeof path);
        break;
    }
    free(text);
}

/* Write the input of a finding as it is, under a heading. */
static int write_input(const struct muster_fuzz *x, const struct muster_fuzz_failure *failure,
                       uint64_t runs_needed, const char *path)
{
    struct muster_memory memory = {0};
    char comment[1024 + MUSTER_DIFFERENCE_SIZE] = "";
    const char *text = readable_text(x, failure, runs_needed, &memory);
    if (text[0] != '#') /* else the input is an earlier finding with a heading */
        write_comment(comment, sizeof comment, &failure->result);
    const int error = write_file(x, path, comment, text, origin_of(x, failure));
    muster_memory_free(&memory);
    return error;
}

int muster_fuzz_save_draft(const struct muster_fuzz *x, const struct muster_fuzz_failure *failure,
                           struct muster_fuzz_finding *f)
{
    if (!x->request.out)
        return 0;
    if (is_in_place(x, failure)) {
        snprintf(f->path, sizeof f->path, "%s", failure->source.path);
        return 0;
    }
    uint32_t n = 1;
    do
        name_finding(x, f, failure->plan.seed, n++, f->path);
    while (access(f->path, F_OK) == 0);
    int error = write_input(x, failure, f->runs_needed, f->path);
    if (error)
        f->path[0] = 0;
    return error;
}

/* Write the first failure of the queue into OUT/unshrunk. On errors, `path` is empty. */
static int write_unshrunk(const struct muster_fuzz *x, uint64_t runs_needed,
                          char path[static PATH_SIZE])
{
    const struct muster_fuzz_failure *failure = x->queue;
    struct muster_memory memory = {0};
    if (!x->request.out)
        return 0;
    const int size = snprintf(path, PATH_SIZE, "%s/unshrunk", x->request.out);
    (void)mkdir(path, 0777); /* if this fails, so does the write */
    snprintf(path + size, PATH_SIZE - (size_t)size, "/%.32s-%016" PRIx64 ".yaml",
             failure->result.property, hash_of(readable_text(x, failure, 0, &memory)));
    muster_memory_free(&memory);
    const int error = write_input(x, failure, runs_needed, path);
    if (error)
        path[0] = 0;
    return error;
}

int muster_fuzz_set_aside(const struct muster_fuzz *x, struct muster_fuzz_finding *f)
{
    const int error = write_unshrunk(x, f->runs_needed, f->aside);
    if (error == 0)
        drop_draft(f);
    return error;
}

int muster_fuzz_save_variant(const struct muster_fuzz *x, struct muster_fuzz_variant *v)
{
    return write_unshrunk(x, 0, v->path);
}

static void describe_shrunk(const struct muster_fuzz *x, struct muster_fuzz_finding *f,
                            const char *text)
{
    char symptom[MUSTER_SYMPTOM_SIZE];
    struct muster_diagnostics unheard = {0};
    struct muster_scenario *s = muster_fuzz_load_text(x, f->path, text, &unheard);
    muster_symptom_write(s, f->property, f->message, symptom);
    f->known = muster_fuzz_find_known(x, f->scenario, symptom);
    if (s)
        f->faults = muster_added_faults(s, NULL);
    muster_scenario_free(s);
}

/* An evicted shard keeps its draft, so that its restart or the merge shrinks that in full. */
static bool replaces_draft(struct muster_fuzz *x, const struct muster_fuzz_finding *f,
                           const char *shrunk)
{
    return muster_interrupted ? !x->request.is_shard : muster_fuzz_confirm(x, f, shrunk);
}

int muster_fuzz_save_finding(struct muster_fuzz *x, struct muster_fuzz_finding *f)
{
    struct muster_memory memory = {0};
    struct muster_shrink_result small = {0};
    const struct muster_sources *origin = origin_of(x, x->queue);
    /* A run that hits a limit of muster may take very long, and shrinking needs hundreds. */
    const bool too_long = muster_cause_traits(f->cause).is_slow;
    int error = 0;
    if (!f->path[0])
        return 0;
    const char *text = readable_text(x, x->queue, f->runs_needed, &memory);
    if (x->queue->source.has_passed) {
        f->unrepeatable = true;
    } else if (muster_fuzz_is_shrunk(text)) {
        snprintf(f->shrunk, sizeof f->shrunk, "%.*s", (int)sizeof f->shrunk - 1, f->symptom);
    } else if (!too_long && shrink_plan(x, text, f->seed, f, &memory, &small) &&
               replaces_draft(x, f, small.text)) {
        text = small.text;
        memcpy(f->shrunk, small.outcome.signature, sizeof f->shrunk);
        memcpy(f->message, small.outcome.text, sizeof f->message);
        f->seed = small.seed;
        f->rate = small.rate;
        describe_shrunk(x, f, text);
    } else if (!too_long && !muster_interrupted) { /* keep the draft */
        f->unrepeatable = !muster_fuzz_confirm(x, f, text);
    }
    f->same = f->shrunk[0] && !f->known && !x->frames[f->frame].adapts ? find_same(x, f) : 0;
    if (f->same || f->known)
        drop_draft(f);
    else if (text == small.text)
        error = write_file(x, f->path, "", text, origin);
    if (f->path[0] && error == 0) {
        reuse_earlier_finding(x, f);
        if (!too_long && !muster_interrupted && !f->unrepeatable)
            x->found(x, f, muster_stored_scenario(text, f->path, origin, &memory));
    }
    muster_memory_free(&memory);
    return error;
}
