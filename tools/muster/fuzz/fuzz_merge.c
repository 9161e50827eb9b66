/* SPDX-License-Identifier: Apache-2.0 */
/* Accounts for the shards under `--merge`: their totals, and those whose results are incomplete. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "config/yaml/path_beside.h"

#include <dirent.h>
#include <fnmatch.h>
#include <ftw.h>
#include <inttypes.h>
#include <stdlib.h>

#define OPEN_DIRECTORIES 16

/* ---- finding files ---- */

static struct muster_paths *visited_states; /* nftw passes no cookie */

static int visit(const char *path, const struct stat *, int type, struct FTW *where)
{
    const bool is_state =
        type == FTW_F && fnmatch(MUSTER_SHARD_STATE_PATTERN, path + where->base, 0) == 0;
    return is_state ? muster_paths_add(visited_states, path) : 0;
}

int muster_fuzz_add_merged(struct muster_fuzz_command *c, const char *directory)
{
    const int error = muster_paths_add_some(&c->merge, directory);
    visited_states = &c->shard_files;
    if (error || c->campaign.request.is_shard || nftw(directory, visit, OPEN_DIRECTORIES, 0) == 0)
        return error;
    muster_options_say("cannot search '%s' for shards", directory);
    return MUSTER_EXIT_IO;
}

static bool is_shrunk(const char *path)
{
    char start[32];
    FILE *in = fopen(path, "re");
    if (!in)
        return false;
    start[fread(start, 1, sizeof start - 1, in)] = 0;
    (void)fclose(in);
    return muster_fuzz_is_shrunk(start);
}

void muster_fuzz_put_shrunk_first(struct muster_paths *paths)
{
    for (size_t i = 0, shrunk = 0; i < paths->count; i++) {
        char *path = paths->at[i];
        if (!is_shrunk(path))
            continue;
        memmove(paths->at + shrunk + 1, paths->at + shrunk, (i - shrunk) * sizeof path);
        paths->at[shrunk++] = path;
    }
}

/* ---- judging ---- */

static int compare(const void *left, const void *right)
{
    const struct muster_shard_state *a = left, *b = right;
    if (a->shards != b->shards)
        return a->shards < b->shards ? -1 : 1;
    return a->shard == b->shard ? memcmp(a, b, sizeof *a) : a->shard < b->shard ? -1 : 1;
}

static uint64_t count_files(const char *directory)
{
    uint64_t count = 0;
    DIR *files = opendir(directory);
    for (const struct dirent *one; files && (one = readdir(files));)
        count += fnmatch("*.yaml", one->d_name, 0) == 0;
    if (files)
        (void)closedir(files);
    return count;
}

/* They may have been deleted after a fix, or left out of a copy. */
static void judge_lost_findings(struct muster_fuzz_command *c, const char *state_path,
                                const struct muster_shard_state *s)
{
    char directory[PATH_MAX], some[64];
    const int size = (int)(muster_path_name(state_path) - state_path);
    snprintf(directory, sizeof directory, "%.*s%s", size - (size > 1), state_path, size ? "" : ".");
    struct muster_memory memory = {0};
    const uint64_t count =
        count_files(directory) + count_files(muster_path_beside(&memory, state_path, "unshrunk"));
    muster_memory_free(&memory);
    snprintf(some, sizeof some, "only %" PRIu64 " of %" PRIu64, count, s->finding_files);
    if (s->finding_code > 0 && (count == 0 || count < s->finding_files))
        muster_fuzz_fail(c,
                         "shard %" PRIu64 "/%" PRIu64 " had findings, but '%s' has %s; copy them "
                         "there, or run the shard again if they are fixed",
                         s->shard, s->shards, directory, count > 0 ? some : "none");
}

/* A copy of a directory has done no more runs. */
static void add_shard(struct muster_fuzz_command *c, const char *path,
                      const struct muster_shard_state *s, bool adds_checks)
{
    judge_lost_findings(c, path, s);
    for (size_t i = 0; i < c->shard_count; i++)
        if (compare(&c->shards[i], s) == 0)
            return;
    c->shards[c->shard_count++] = *s;
    if (adds_checks)
        muster_fuzz_add_checks(&c->campaign, path);
}

/* The sum of the passes of two programs would say nothing about either. first: for each frame, the
 * earliest file that has named its program. */
static bool has_same_programs(struct muster_fuzz_command *c, const char *path, const char **first)
{
    const struct muster_fuzz *x = &c->campaign;
    for (uint32_t i = 0; i < x->frame_count; i++) {
        const uint64_t own = muster_fuzz_read_program(x, i, path);
        if (own && !first[i])
            first[i] = path;
        if (!own || own == muster_fuzz_read_program(x, i, first[i]))
            continue;
        muster_fuzz_fail(c,
                         "'%s' and '%s' have tested different versions of %s or its programs; run "
                         "all shards on the same files",
                         first[i], path, muster_fuzz_label(x, i));
        return false;
    }
    return true;
}

/* Nor do they say anything about a program that has changed since. A campaign with inputs of its
 * own tests that one itself. */
static bool has_current_programs(struct muster_fuzz_command *c, const char *path)
{
    const uint32_t frame = muster_fuzz_find_other_program(&c->campaign, path);
    if (frame == c->campaign.frame_count)
        return true;
    const char *name = muster_fuzz_label(&c->campaign, frame);
    if (muster_fuzz_only_merges(c))
        muster_fuzz_fail(c,
                         "'%s' has tested another version of %s or its programs; give the merge "
                         "the files, variables and '--with' of the shards, or run them again",
                         path, name);
    else if (!c->quiet)
        muster_options_say("note: '%s' has tested another version of %s or its programs, so its "
                           "checks and cells do not count",
                           path, name);
    return false;
}

static void read_states(struct muster_fuzz_command *c)
{
    const char **first = muster_memory_need((c->campaign.frame_count + 1) * sizeof *first);
    memset(first, 0, c->campaign.frame_count * sizeof *first);
    c->shards = muster_memory_need((c->shard_files.count + 1) * sizeof *c->shards);
    for (size_t i = 0; i < c->shard_files.count; i++) {
        struct muster_shard_state s;
        const char *path = c->shard_files.at[i];
        if (muster_shard_state_read(path, &s))
            add_shard(c, path, &s,
                      has_same_programs(c, path, first) && has_current_programs(c, path));
        else
            muster_fuzz_fail(c, "'%s' is damaged, so its runs are not counted", path);
    }
    free(first);
    qsort(c->shards, c->shard_count, sizeof *c->shards, compare);
}

static void judge_gap(struct muster_fuzz_command *c, uint64_t first, uint64_t last, uint64_t of)
{
    if (first == last)
        muster_fuzz_fail(c, "shard %" PRIu64 "/%" PRIu64 " is missing", first, of);
    if (first < last)
        muster_fuzz_fail(c, "shards %" PRIu64 "/%" PRIu64 " to %" PRIu64 "/%" PRIu64 " are missing",
                         first, of, last, of);
}

/* Findings speak through their files, which `--known` may excuse, unless those did not load. */
static void judge_shard(struct muster_fuzz_command *c, const struct muster_shard_state *s)
{
    struct muster_fuzz *x = &c->campaign;
    uint64_t code = x->left_out > 0 && x->failed == 0 ? s->finding_code : 0;
    if (!s->finished)
        muster_fuzz_fail(c,
                         "shard %" PRIu64 "/%" PRIu64 " is unfinished after %" PRIu64
                         " runs; the same command resumes it",
                         s->shard, s->shards, s->runs);
    if (s->scenarios != muster_fuzz_identity(x).scenarios)
        muster_fuzz_warn(c, "shard %" PRIu64 "/%" PRIu64 " fuzzed other scenarios than these",
                         s->shard, s->shards);
    if (s->exit_code > 0 && s->exit_code != s->finding_code)
        code = s->exit_code;
    if (code == 0)
        return;
    muster_fuzz_fail(c, "shard %" PRIu64 "/%" PRIu64 " failed with exit code %d; see its output",
                     s->shard, s->shards, (int)code);
    x->code = muster_more_severe(x->code, (int)code);
}

void muster_fuzz_judge_shards(struct muster_fuzz_command *c)
{
    read_states(c);
    for (size_t i = 0; i < c->shard_count; i++) {
        const struct muster_shard_state *s = &c->shards[i];
        const uint64_t previous = i > 0 && s[-1].shards == s->shards ? s[-1].shard : 0;
        judge_gap(c, previous + 1, s->shard - 1, s->shards);
        judge_shard(c, s);
        if (i + 1 == c->shard_count || s[1].shards != s->shards)
            judge_gap(c, s->shard + 1, s->shards, s->shards);
    }
}

/* ---- output ---- */

void muster_fuzz_total_shards(struct muster_fuzz_command *c)
{
    struct muster_fuzz *x = &c->campaign;
    struct muster_shard_state total = {0};
    if (c->shard_count == 0 && muster_fuzz_only_merges(c) && !x->request.is_shard) {
        x->runs = x->file_runs;
        x->simulated = x->file_simulated;
        x->file_runs = 0;
    }
    if (c->shard_count == 0)
        return;
    for (size_t i = 0; i < c->shard_count; i++) {
        total.finished += c->shards[i].finished;
        total.runs += c->shards[i].runs;
        total.failed += c->shards[i].failed;
        total.simulated_ns = muster_time_add(total.simulated_ns, c->shards[i].simulated_ns);
    }
    if (!c->quiet)
        printf("merged %zu %s (%" PRIu64 " finished): %" PRIu64 " runs, %u coverage points\n",
               c->shard_count, c->shard_count == 1 ? "shard" : "shards", total.finished, total.runs,
               (unsigned)x->cells);
    if (x->runs > 0)
        return;
    x->runs = total.runs;
    x->simulated = total.simulated_ns;
    if (x->code != 0 && x->known_count == 0) /* else some of theirs may be excused here */
        x->failed = muster_time_max(x->failed, total.failed);
}

void muster_fuzz_write_shards(json_t *object, const struct muster_fuzz_command *c)
{
    json_t *shards = c->shard_count > 0 ? muster_json_put(object, "shards", json_array()) : NULL;
    for (size_t i = 0; i < c->shard_count; i++) {
        const struct muster_shard_state *s = &c->shards[i];
        json_t *shard = muster_json_put(shards, NULL, json_object());
        muster_json_put_integer(shard, "shard", s->shard);
        muster_json_put_integer(shard, "of", s->shards);
        muster_json_put_integer(shard, "runs", s->runs);
        muster_json_put_integer(shard, "failed", s->failed);
        muster_json_put(shard, "finished", json_boolean(s->finished));
    }
}
