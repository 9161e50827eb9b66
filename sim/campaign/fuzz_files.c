/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the files of a campaign: corpus, findings, and the number of the next input. */
#include "core/base/text.h"
#include "sim/campaign/fuzz.h"
#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"
#include "sim/runner/budget.h"
#include "sim/scenario/stored/origin.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PATH_SIZE     512
#define NOTED_OVERRUN (2 * MUSTER_SECOND)

static int write_file(const struct muster_fuzz *x, const char *path, const char *text)
{
    if (muster_atomic_write(path, text))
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
    struct muster_memory m = {0};
    const int error = write_file(x, path, muster_stored_scenario(text, path, p->origin, &m));
    muster_memory_free(&m);
    return error;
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
    return write_file(x, path, text);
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

/* A plan has only `until`. Shrinking and later searches need the scenario's other bounds, too. */
static const struct muster_doc *with_bounds(const struct muster_doc *plan,
                                            const struct muster_plan_frame *frame,
                                            struct muster_memory *m)
{
    static const char *const settled[] = {"until", "config", NULL};
    const struct muster_doc *old = muster_doc_get(plan, "fuzz");
    const struct muster_doc *given =
        frame->scenario && frame->adapts ? muster_doc_get(frame->scenario->root, "fuzz") : NULL;
    if (!given)
        return plan;
    struct muster_doc *bounds = muster_doc_without(given, settled, m);
    muster_doc_append(bounds, "until", muster_doc_get(old, "until"), m);
    return muster_doc_copy(plan, &(struct muster_doc_edit){old, bounds}, 1, m);
}

/* The finding of a failed input, in *m, still without a path. */
static struct muster_finding_file *file_of(const struct muster_fuzz *x,
                                           const struct muster_fuzz_failure *failure,
                                           struct muster_memory *m)
{
    static char room[MUSTER_PLAN_TEXT_MAX];
    const struct muster_plan_frame *frame = &x->frames[failure->frame];
    const struct muster_fuzz_finding *f = &x->findings[failure->finding];
    const bool is_users = frame->scenario && !frame->scenario->sources.sealed &&
                          strcmp(f->scenario, frame->name) == 0;
    struct muster_finding_file *file = muster_memory_take(m, sizeof *file);
    *file = (struct muster_finding_file){.registry = x->registry,
                                         .program = x->program,
                                         .say = x->say,
                                         .memory = m,
                                         .origin = is_users ? frame->scenario : NULL,
                                         .is_copy = x->request.is_shard,
                                         .runs_needed = f->runs_needed,
                                         .text = failure->text ? failure->text : room,
                                         .failure = failure->result};
    file->failure.seed = muster_plan_first_seed(&failure->plan);
    if (!failure->text)
        muster_plan_write(&failure->plan, room);
    if (file->text[0] == '#') /* an earlier finding with its heading */
        return file;
    struct muster_scenario *s = muster_scenario_of_text("plan.yaml", file->text, x->registry, NULL);
    if (s)
        muster_finding_describe(file, "fuzz",
                                failure->text ? s->root : with_bounds(s->root, frame, m),
                                f->scenario, muster_fuzz_own_entries(frame));
    muster_scenario_free(s);
    return file;
}

/* Only musterd's findings change their symptom. Two others that share one were kept apart for a
 * wipe of Redis, which may have proved needless. */
static bool are_same(const struct muster_fuzz *x, const struct muster_fuzz_finding *a,
                     const struct muster_fuzz_finding *b)
{
    if (!x->frames[a->frame].adapts)
        return strcmp(a->shrunk, b->shrunk) == 0;
    return strcmp(a->symptom, b->symptom) == 0 && strcmp(a->scenario, b->scenario) == 0 &&
           a->origin == b->origin && !((a->faults | b->faults) & MUSTER_STORE_WIPES);
}

/* Find an earlier finding that shrank to the same: 1 + its index, or 0. */
static uint32_t find_same(const struct muster_fuzz *x, const struct muster_fuzz_finding *f)
{
    for (uint32_t i = 0; i < x->settled; i++) {
        const struct muster_fuzz_finding *other = &x->findings[i];
        if (other->path[0] && are_same(x, f, other))
            return i + 1;
    }
    return 0;
}

static const char *stem_of(const struct muster_fuzz *x, const struct muster_fuzz_failure *failure,
                           struct muster_memory *m)
{
    return muster_tool_format(m, "%s/%.32s-%" PRIu64, x->request.out, failure->result.property,
                              failure->plan.seed);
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
static void reuse_earlier_finding(const struct muster_fuzz *x, struct muster_fuzz_finding *f,
                                  struct muster_memory *m)
{
    char *text = is_in_place(x, x->queue) ? NULL : read_nameless(f->path);
    for (uint32_t n = 1; text; n++) {
        const char *path = muster_finding_nth_path(stem_of(x, x->queue, m), n, m);
        if (strcmp(path, f->path) == 0)
            break;
        char *earlier = read_nameless(path);
        bool alike = earlier && strcmp(earlier, text) == 0;
        free(earlier);
        if (!alike)
            continue;
        drop_draft(f);
        snprintf(f->path, sizeof f->path, "%s", path);
        break;
    }
    free(text);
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
    struct muster_memory m = {0};
    struct muster_finding_file *file = file_of(x, failure, &m);
    file->path = muster_finding_unused_path(stem_of(x, failure, &m), &m);
    const int error = muster_finding_save(file);
    snprintf(f->path, sizeof f->path, "%s", error ? "" : file->path);
    muster_memory_free(&m);
    return error;
}

/* Write the first failure of the queue into OUT/unshrunk. On errors, `path` is empty. */
static int write_unshrunk(const struct muster_fuzz *x, char path[static PATH_SIZE])
{
    struct muster_memory m = {0};
    if (!x->request.out)
        return 0;
    struct muster_finding_file *file = file_of(x, x->queue, &m);
    file->path = muster_tool_format(&m, "%s/unshrunk/%.32s-%016" PRIx64 ".yaml", x->request.out,
                                    file->failure.property, hash_of(file->text));
    const int error = muster_finding_save(file);
    snprintf(path, PATH_SIZE, "%s", error ? "" : file->path);
    muster_memory_free(&m);
    return error;
}

int muster_fuzz_set_aside(const struct muster_fuzz *x, struct muster_fuzz_finding *f)
{
    const int error = write_unshrunk(x, f->aside);
    if (error == 0)
        drop_draft(f);
    return error;
}

int muster_fuzz_save_variant(const struct muster_fuzz *x, struct muster_fuzz_variant *v)
{
    return write_unshrunk(x, v->path);
}

static void describe_shrunk(const struct muster_fuzz *x, struct muster_fuzz_finding *f,
                            const struct muster_finding_file *file)
{
    struct muster_failure_key key;
    struct muster_scenario *s = muster_scenario_of_text(f->path, file->text, x->registry, NULL);
    const struct muster_shrink_outcome *o = &file->shrunk.outcome;
    /* A signature may lack the message, which is what tells the failures of a user's rule apart. */
    if (o->knows_its_limits && o->is_property)
        snprintf(f->shrunk, sizeof f->shrunk, "%s", o->signature);
    else
        snprintf(f->shrunk, sizeof f->shrunk, "%s %08" PRIx32, o->signature, o->symptom);
    f->seed = file->failure.seed;
    f->rate = file->shrunk.rate;
    f->needs_first_start = file->shrunk.needs_first_start;
    if (s)
        f->faults = muster_added_faults(s, NULL);
    muster_failure_key_make(s, MUSTER_FAILURE_OF(&file->failure), &key);
    key.needs_power = f->needs_power;
    f->known = muster_fuzz_find_known(x, f->scenario, f->origin, &key, s, f->faults);
    muster_scenario_free(s);
}

/* A stored finding stays as it is. Its repeat has left the trace. */
static void take_as_shrunk(struct muster_fuzz_finding *f, struct muster_finding_file *file)
{
    memcpy(f->shrunk, f->symptom, sizeof f->shrunk);
    (void)muster_finding_confirm(file);
}

static void settle(struct muster_fuzz *x, struct muster_fuzz_finding *f,
                   struct muster_finding_file *file)
{
    if (x->queue->source.has_passed)
        f->unrepeatable = true;
    else if (muster_fuzz_is_shrunk(file->text))
        take_as_shrunk(f, file);
    else if (!x->request.shrinks || !muster_fuzz_shrink(x, file))
        f->unrepeatable = !muster_finding_confirm(file);
    else if (!(muster_interrupted && x->request.is_shard))
        describe_shrunk(x, f, file);
    f->same = f->shrunk[0] && !f->known ? find_same(x, f) : 0;
}

static void note_overrun(const struct muster_fuzz *x, const char *path, muster_dur took)
{
    const muster_dur limit = x->request.shrink_time;
    if (path[0] && limit > 0 && took > limit + limit / 2 + NOTED_OVERRUN)
        x->say("note: '%s' took %" PRIu64 " s, more than '--shrink-time' allows, because its first "
               "run, its confirmation and its trace are never cut short",
               path, took / MUSTER_SECOND);
}

int muster_fuzz_save_finding(struct muster_fuzz *x, struct muster_fuzz_finding *f)
{
    struct muster_memory m = {0};
    int error = 0;
    if (!f->path[0])
        return 0;
    if (x->settled > 0 && x->draws && muster_budget_left() == 0) {
        x->say("note: no time was left to confirm and shrink '%s'", f->path);
        return 0;
    }
    const muster_time began = muster_runner_now();
    struct muster_finding_file *file = file_of(x, x->queue, &m);
    file->path = f->path;
    settle(x, f, file);
    /* An evicted shard keeps its draft, so that its restart or the merge shrinks that in full. */
    const bool keeps_draft = muster_interrupted && x->request.is_shard;
    if (f->same || f->known) {
        drop_draft(f);
    } else if (!keeps_draft && (error = muster_finding_save(file)) == 0) {
        memcpy(f->message, file->failure.text, sizeof f->message);
        f->evidence = file->failure.evidence;
        reuse_earlier_finding(x, f, &m);
        if (!muster_cause_traits(f->cause).is_slow && !muster_interrupted && !f->unrepeatable)
            x->found(x, f, file);
        error = f->is_trace_lost ? MUSTER_EXIT_IO : 0;
    }
    note_overrun(x, f->path, muster_runner_now() - began);
    muster_memory_free(&m);
    return error;
}
