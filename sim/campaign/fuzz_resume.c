/* SPDX-License-Identifier: Apache-2.0 */
/* Saves the position of a campaign, and continues there: from its corpus, or from the state of its
 * shard. */
#include "sim/campaign/fuzz.h"

#include "sim/campaign/program_identity.h"
#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"
#include "sim/runner/budget.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#define PROGRAM_LINE "program\t%" PRIu32 "\t" /* in a state file; the identity follows */

struct muster_shard_state muster_fuzz_identity(const struct muster_fuzz *x)
{
    const struct muster_fuzz_request *r = &x->request;
    const uint64_t limits[] = {r->first, r->last, r->runs, r->time, r->cpu_time};
    struct muster_shard_state s = {.shard = r->shard + 1,
                                   .shards = r->shards,
                                   .limits = muster_crc32c(0, limits, sizeof limits)};
    for (uint32_t i = 0; i < x->frame_count; i++)
        s.scenarios += muster_crc32c(0, x->frames[i].name, strlen(x->frames[i].name));
    return s;
}

/* ---- what has been exercised ---- */

static bool has_tally(const struct muster_fuzz *x, uint32_t frame)
{
    return frame < x->frame_count && x->tallies && x->tallies[frame];
}

static uint32_t count_namesakes_before(const struct muster_fuzz *x, uint32_t frame)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < frame; i++)
        count += strcmp(x->frames[i].name, x->frames[frame].name) == 0;
    return count;
}

static uint32_t matrix_key(const struct muster_fuzz *x, uint32_t frame)
{
    const char *name = x->frames[frame].name;
    return muster_crc32c(count_namesakes_before(x, frame), name, strlen(name));
}

static void add_cells(struct muster_fuzz *x, uint32_t frame, const char *text)
{
    struct muster_plan_frame *f = &x->frames[frame];
    if (!text || !f->real_programs)
        return;
    if (f->matrix && f->matrix->is_open) { /* a merge reads its shards last */
        muster_matrix_read(f->matrix, text, matrix_key(x, frame));
        return;
    }
    if (!f->stored_matrix)
        f->stored_matrix = muster_memory_take(&f->memory, sizeof *f->stored_matrix);
    muster_matrix_read(f->stored_matrix, text, matrix_key(x, frame));
}

const struct muster_matrix *muster_fuzz_matrix_of(const struct muster_plan_frame *f)
{
    const bool has_run = f->matrix && f->matrix->is_open;
    const bool has_stored = f->stored_matrix && f->stored_matrix->cell_count > 0;
    return has_run ? f->matrix : has_stored ? f->stored_matrix : NULL;
}

static void write_cells(FILE *out, const struct muster_fuzz *x, uint32_t frame)
{
    const struct muster_matrix *m = muster_fuzz_matrix_of(&x->frames[frame]);
    if (out && m)
        muster_matrix_write(out, m, matrix_key(x, frame));
}

uint64_t muster_fuzz_read_program(const struct muster_fuzz *x, uint32_t frame, const char *path)
{
    struct muster_memory m = {0};
    const char *text = muster_tool_read(fopen(path, "re"), &m);
    const char *label = muster_tool_format(&m, "\n" PROGRAM_LINE, matrix_key(x, frame));
    const char *line = text ? strstr(muster_text_joined("\n", text, &m), label) : NULL;
    const uint64_t identity = line ? strtoull(line + strlen(label), NULL, 10) : 0;
    muster_memory_free(&m);
    return identity;
}

void muster_fuzz_add_checks(struct muster_fuzz *x, const char *path)
{
    struct muster_memory m = {0};
    const char *text = muster_tool_read(fopen(path, "re"), &m);
    for (uint32_t i = 0; text && has_tally(x, i); i++) {
        x->elsewhere[i].tally = x->tallies[i];
        muster_shard_checks_add(&x->elsewhere[i], count_namesakes_before(x, i), text);
    }
    for (uint32_t i = 0; i < x->frame_count; i++)
        if (muster_fuzz_read_program(x, i, path)) /* else they may be those of any program */
            add_cells(x, i, text);
    muster_memory_free(&m);
}

struct muster_shard_checks muster_fuzz_all_checks(const struct muster_fuzz *x, uint32_t frame)
{
    struct muster_shard_checks sum = x->elsewhere[frame];
    sum.tally = x->tallies[frame];
    sum.runs += x->turns[frame].runs;
    sum.could_fail |= x->turns[frame].exercised;
    sum.had_effect |= x->tally.idle_runs < x->tally.runs;
    /* A merge repeats inputs that the shards have already counted. */
    const bool only_merges = x->runs == 0 && x->elsewhere[frame].runs > 0;
    for (uint32_t i = 0; i < MUSTER_JUDGED_MAX && !only_merges; i++)
        sum.checked[i] += x->turns[frame].checked[i];
    return sum;
}

static bool write_state(const struct muster_fuzz *x, const char *path,
                        const struct muster_shard_state *s)
{
    FILE *out = muster_atomic_open(path);
    for (uint32_t i = 0; out && has_tally(x, i); i++) {
        const struct muster_shard_checks sum = muster_fuzz_all_checks(x, i);
        muster_shard_checks_write(out, &sum, count_namesakes_before(x, i));
    }
    for (uint32_t i = 0; i < x->frame_count; i++)
        write_cells(out, x, i);
    for (uint32_t i = 0; out && x->programs && i < x->frame_count; i++)
        if (x->programs[i])
            fprintf(out, PROGRAM_LINE "%" PRIu64 "\n", matrix_key(x, i), x->programs[i]);
    return muster_shard_state_commit(out, path, s);
}

/* ---- the position ---- */

static void matrix_path(const struct muster_fuzz *x, uint32_t frame, char path[static PATH_MAX])
{
    (void)snprintf(path, PATH_MAX, "%s/matrix-%08" PRIx32, x->request.corpus, matrix_key(x, frame));
}

static void load_matrices(struct muster_fuzz *x)
{
    char path[PATH_MAX];
    struct muster_memory m = {0};
    for (uint32_t i = 0; i < x->frame_count; i++) {
        matrix_path(x, i, path);
        add_cells(x, i, muster_tool_read(fopen(path, "re"), &m));
        if (x->frames[i].stored_matrix)
            muster_matrix_keep_order_only(x->frames[i].stored_matrix);
    }
    muster_memory_free(&m);
}

static void save_matrices(struct muster_fuzz *x)
{
    char path[PATH_MAX];
    for (uint32_t i = 0; i < x->frame_count; i++) {
        if (!muster_fuzz_matrix_of(&x->frames[i]))
            continue;
        matrix_path(x, i, path);
        FILE *out = muster_atomic_open(path);
        write_cells(out, x, i);
        if (out && muster_atomic_commit(out, path, false))
            continue;
        x->say("cannot write '%s': %s", path, strerror(errno));
        x->code = muster_more_severe(x->code, MUSTER_EXIT_IO);
    }
}

/* A limit of 0 is none, so one that is used up becomes 1. */
static uint64_t rest_of(uint64_t limit, uint64_t spent)
{
    return limit > 0 ? muster_time_max(muster_time_since(limit, spent), 1) : 0;
}

static void continue_attempt(struct muster_fuzz *x, const struct muster_shard_state *saved)
{
    struct muster_fuzz_request *r = &x->request;
    x->resumed = *saved;
    x->next = muster_time_max(saved->next, r->first);
    if (r->runs > 0 && saved->spent_runs >= r->runs)
        r->last = muster_time_since(x->next, 1);
    r->runs = rest_of(r->runs, saved->spent_runs);
    r->time = rest_of(r->time, saved->spent_ns);
    r->cpu_time = rest_of(r->cpu_time, saved->spent_cpu_ns);
    muster_budget_set(r->is_default_time ? 0 : r->time, r->cpu_time);
    x->say("shard %" PRIu64 "/%" PRIu64 " resumes after %" PRIu64 " runs and %" PRIu64
           " s, with the rest of its budget",
           saved->shard, saved->shards, saved->spent_runs, saved->spent_ns / MUSTER_SECOND);
}

static void identify_programs(struct muster_fuzz *x)
{
    if (x->programs || x->frame_count == 0)
        return;
    x->programs = muster_memory_take(&x->frames[0].memory, x->frame_count * sizeof *x->programs);
    for (uint32_t i = 0; i < x->frame_count; i++)
        x->programs[i] = x->frames[i].real_programs ? muster_program_identity(x->frames[i].scenario)
                                                    : muster_model_identity(x->frames[i].scenario);
}

/* A file without identities does not say. Its cells do not count then, but its runs do. */
uint32_t muster_fuzz_find_other_program(struct muster_fuzz *x, const char *path)
{
    identify_programs(x);
    for (uint32_t i = 0; i < x->frame_count; i++) {
        const uint64_t saved = muster_fuzz_read_program(x, i, path);
        if (saved && saved != x->programs[i])
            return i;
    }
    return x->frame_count;
}

static void resume_shard(struct muster_fuzz *x)
{
    char path[PATH_MAX];
    struct muster_shard_state saved;
    x->resumed = muster_fuzz_identity(x);
    muster_shard_state_path(x->request.out, &x->resumed, path);
    identify_programs(x);
    if (!muster_shard_state_read(path, &saved)) {
        if (access(path, F_OK) == 0)
            x->say("'%s' is damaged, so this shard gets its whole budget again", path);
    } else if (muster_fuzz_find_other_program(x, path) < x->frame_count) {
        if (!saved.finished)
            x->say("the programs or their checks have changed, so this shard begins again");
    } else if (!saved.finished && saved.scenarios == x->resumed.scenarios &&
               saved.limits == x->resumed.limits) {
        continue_attempt(x, &saved);
        muster_fuzz_add_checks(x, path);
    } else if (x->next > x->request.first && x->next + saved.shards > saved.next) {
        /* The corpus continues after those inputs, so they still count. */
        x->resumed.runs = saved.runs;
        x->resumed.failed = saved.failed;
        x->resumed.simulated_ns = saved.simulated_ns;
    }
}

void muster_fuzz_resume(struct muster_fuzz *x)
{
    const uint64_t next = x->request.corpus && !x->request.seeded ? muster_fuzz_load_next(x) : 0;
    x->next = muster_time_max(next, x->request.first);
    if (next > 0)
        load_matrices(x);
    if (x->request.is_shard)
        resume_shard(x);
    muster_fuzz_save_position(x, false);
}

static void add_this_attempt(const struct muster_fuzz *x, struct muster_shard_state *s)
{
    int code = 0;
    for (uint32_t i = 0; i < x->finding_count; i++)
        code = muster_more_severe(code, x->findings[i].known ? 0 : x->findings[i].code);
    s->finding_code = (uint64_t)code;
    s->finding_files = 0;
    for (const struct muster_fuzz_finding *f = x->findings; f < x->findings + x->settled; f++)
        s->finding_files += (f->path[0] || f->aside[0]) + f->variant_count;
    s->runs += x->runs;
    s->failed += x->failed - x->failed_files;
    s->simulated_ns = muster_time_add(s->simulated_ns, x->simulated);
    s->spent_runs += x->runs;
    s->spent_ns += muster_runner_now() - x->started;
    s->spent_cpu_ns += muster_fuzz_cpu(x);
}

void muster_fuzz_save_position(struct muster_fuzz *x, bool is_finished)
{
    char path[PATH_MAX];
    struct muster_shard_state s = x->resumed;
    const bool has_unmerged = x->draws && x->merged < x->entered;
    s.next = has_unmerged ? x->plans[x->merged % MUSTER_FUZZ_WINDOW].seed : x->next;
    x->noted = muster_runner_now();
    x->noted_runs = x->runs;
    if (x->draws && x->runs > 0 && !is_finished)
        x->code = muster_more_severe(x->code, muster_fuzz_save_next(x, s.next));
    if (x->draws && x->runs > 0 && !is_finished && x->request.corpus)
        save_matrices(x);
    if (!x->request.is_shard)
        return;
    if (x->draws)
        add_this_attempt(x, &s);
    s.finished = is_finished;
    s.exit_code = is_finished ? (uint64_t)x->code : 0;
    muster_shard_state_path(x->request.out, &s, path);
    if (write_state(x, path, &s))
        return;
    x->say("cannot write '%s': %s", path, strerror(errno));
    x->code = muster_more_severe(x->code, MUSTER_EXIT_IO);
}

void muster_fuzz_save_refusal(const struct muster_fuzz *x, int code)
{
    char path[PATH_MAX];
    struct muster_shard_state s = {.shard = x->request.shard + 1, .shards = x->request.shards};
    muster_shard_state_path(x->request.out, &s, path);
    if (!x->request.is_shard || !muster_shard_state_read(path, &s))
        return; /* the merge will miss it */
    s.exit_code = (uint64_t)code;
    if (!write_state(x, path, &s))
        x->say("cannot write '%s': %s", path, strerror(errno));
}
