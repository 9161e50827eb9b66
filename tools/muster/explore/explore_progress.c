/* SPDX-License-Identifier: Apache-2.0 */
/* Estimates, and the file of `--progress`: see explore_progress.h.
 *
 * The file has a head, the trails, the entries of the table, and a checksum of all that. It holds
 * structs as they are in memory. Of an earlier release's file, only the round counts. */
#include "tools/muster/explore/explore_progress.h"

#include "core/base/crc32c.h"
#include "core/version.h"
#include "sim/os/atomic_file.h"
#include "tools/muster/cli/options.h"

#include <errno.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#define MAGIC     "muster explore\n"
#define DONE_MOST 0.99 /* an estimate never says that a round is done */

/* ---- estimates ---- */

/* Without merging, each move of a state leads to about the same number of runs (Knuth 1975). */
static double share_of_runs_left(const struct muster_trail *t)
{
    double share = 1, left = 0;
    for (uint32_t i = 0; i < t->depth; i++) {
        const struct muster_frame *f = &t->frame[i];
        share /= f->moves;
        left += i >= t->base ? share * (f->moves - 1 - f->move) : 0;
        for (uint32_t k = 0; f->late > 0 && k < f->draws; k++) {
            share /= 2;
            left += i >= t->base && !(f->step.late >> k & 1) ? share : 0;
        }
    }
    return left;
}

/* With merging, each step of the first run leads to about the same number of new states. */
static double share_of_steps_left(const struct muster_trail *t, uint64_t steps)
{
    uint32_t i = 0;
    while (i < t->depth && (t->frame[i].move == 0 || t->frame[i].move == MUSTER_NO_MOVE) &&
           t->frame[i].step.late == 0)
        i++;
    return i >= t->base ? (double)(i + 1 - t->base) / (double)(steps + 1) : 0;
}

double muster_exploration_done(const struct muster_exploration *x)
{
    const struct muster_exploration_totals *totals = &x->totals;
    double done = 1;
    for (size_t i = 0; i < x->trail_count; i++) {
        const struct muster_trail *t = x->trail[i];
        if (!t->begun)
            return 0;
        done -= x->seen ? share_of_steps_left(t, totals->counts.depth) : share_of_runs_left(t);
    }
    if (totals->expected_weight > 0)
        done = (double)totals->counts.closed_weight / (double)totals->expected_weight;
    return done < 0 ? 0 : done > DONE_MOST ? DONE_MOST : done;
}

/* ---- identity ---- */

/* Where the system does not show the running program, only its version tells it from others. */
static void hash_program(XXH64_state_t *sum)
{
    char block[65536];
    FILE *program = fopen("/proc/self/exe", "rbe");
    static const char version[64] = MUSTER_VERSION;
    XXH64_update(sum, version, sizeof version);
    if (!program)
        return;
    for (size_t n; (n = fread(block, 1, sizeof block, program)) > 0;)
        XXH64_update(sum, block, n);
    (void)fclose(program);
}

void muster_search_identify(struct muster_search_identity *ret,
                            const struct muster_explore_options *options, const char *scenario)
{
    XXH64_state_t sum;
    XXH64_reset(&sum, 0);
    hash_program(&sum);
    *ret =
        (struct muster_search_identity){XXH64_digest(&sum), XXH64(scenario, strlen(scenario), 0)};
    struct muster_text t = muster_text_in(ret->options, sizeof ret->options);
    muster_explore_options_write(options, &t);
}

/* False after a message that says how the search of a file differs from this one. */
static bool is_same_search(const struct muster_search_identity *kept,
                           const struct muster_search_identity *own, bool is_upgrade,
                           const char *path)
{
    if (kept->program != own->program && !is_upgrade)
        muster_options_say("'%s' is from another search and build of this program; use that "
                           "one, or name another file",
                           path);
    else if (strncmp(kept->options, own->options, sizeof kept->options) != 0)
        muster_options_say("'%s' is from another search; resume it with '--faults N %.*s'", path,
                           (int)sizeof kept->options, kept->options);
    else if (kept->scenario != own->scenario)
        muster_options_say("'%s' is from another search: the scenario changed; name another file",
                           path);
    else
        return true;
    return false;
}

/* ---- the file ---- */

struct head {
    char magic[sizeof MAGIC - 1];
    uint8_t release;
    struct muster_search_identity identity;
    uint64_t trails, states;
    struct muster_exploration_totals totals;
};

/* The head of 0.2.0 lacks the bytes between these offsets. */
#define HEAD_COMMON offsetof(struct head, totals.counts.exercised)
#define HEAD_TAIL   offsetof(struct head, totals.wall)
/* Up to 0.7.0, `exercised` has room for 128 properties. */
#define RELEASE_0_8   8
#define EXERCISED_0_7 (128 / 8)
#define HEAD_MISTAKES offsetof(struct head, totals.counts.mistakes)

struct checked_file {
    FILE *file;
    uint32_t sum;
};

static void put(struct checked_file *f, const void *data, size_t size)
{
    f->sum = muster_crc32c(f->sum, data, size);
    fwrite(data, 1, size, f->file);
}

static bool get(struct checked_file *f, void *data, size_t size)
{
    if (fread(data, 1, size, f->file) != size)
        return false;
    f->sum = muster_crc32c(f->sum, data, size);
    return true;
}

/* 32 * major + minor. Files of 0.2.0 and 0.3.0 have 0. */
static uint8_t this_release(void)
{
    char *dot;
    const unsigned long major = strtoul(MUSTER_VERSION, &dot, 10);
    return (uint8_t)(32 * major + strtoul(dot + 1, NULL, 10));
}

static void put_all(struct checked_file *f, const struct muster_exploration *x,
                    const struct muster_search_identity *identity)
{
    struct head head = {.release = this_release(),
                        .identity = *identity,
                        .trails = x->trail_count,
                        .states = x->seen ? x->seen->count : 0,
                        .totals = x->totals};
    memcpy(head.magic, MAGIC, sizeof head.magic);
    put(f, &head, sizeof head);
    for (size_t i = 0; i < x->trail_count; i++)
        put(f, x->trail[i], muster_trail_size(x->trail[i]->depth));
    for (uint64_t i = 0; x->seen && i < x->seen->size; i++) {
        const uint64_t entry[] = {x->seen->at[i].digest, x->seen->at[i].left};
        if (entry[0] != 0)
            put(f, entry, sizeof entry);
    }
    const uint64_t sum = f->sum;
    put(f, &sum, sizeof sum);
}

int muster_exploration_save(const struct muster_exploration *x,
                            const struct muster_search_identity *identity, const char *path)
{
    struct checked_file f = {.file = muster_atomic_open(path)};
    if (f.file)
        put_all(&f, x, identity);
    if (muster_atomic_commit(f.file, path, true))
        return 0;
    muster_options_say("cannot write '%s': %s", path, strerror(errno));
    return MUSTER_EXIT_IO;
}

static bool get_trail(struct checked_file *f, struct muster_exploration *x)
{
    struct muster_trail head;
    if (!get(f, &head, sizeof head) || head.depth > MUSTER_TRAIL_DEPTH_MAX)
        return false;
    struct muster_trail *t = muster_memory_need(muster_trail_size(head.depth));
    *t = head;
    const bool whole = get(f, t->frame, head.depth * sizeof *t->frame);
    if (whole)
        muster_exploration_add(x, t);
    free(t);
    return whole;
}

/* Read the head from an offset on, and all that follows. False if the file is damaged. */
static bool get_rest(struct checked_file *f, struct head *head, size_t offset,
                     struct muster_exploration *x)
{
    uint64_t entry[2], sum;
    if (offset == HEAD_COMMON && head->release < RELEASE_0_8) {
        if (!get(f, head->totals.counts.exercised, EXERCISED_0_7))
            return false;
        offset = HEAD_MISTAKES;
    }
    if (!get(f, (char *)head + offset, sizeof *head - offset))
        return false;
    for (uint64_t i = 0; i < head->trails; i++)
        if (!get_trail(f, x))
            return false;
    while (x->seen && x->seen->size < x->seen->size_max && x->seen->size / 2 <= head->states)
        muster_seen_grow(x->seen);
    for (uint64_t i = 0; i < head->states; i++) {
        if (!get(f, entry, sizeof entry) || entry[0] == 0)
            return false;
        if (x->seen)
            muster_seen_put(x->seen, entry[0], entry[1]);
    }
    const uint64_t expected = f->sum;
    x->totals = head->totals;
    return get(f, &sum, sizeof sum) && sum == expected;
}

/* Read the rest as a file of an earlier release, whose head goes on at that offset. Its trails and
 * states are those of a different model, so the search repeats its last complete round. False, with
 * the file position unchanged, if it is not such a file. */
static bool get_rounds(struct checked_file f, struct head head, size_t offset,
                       struct muster_exploration *x)
{
    struct muster_exploration old = {0};
    const bool is_whole = get_rest(&f, &head, offset, &old);
    muster_exploration_free(&old);
    if (!is_whole) {
        (void)fseek(f.file, HEAD_COMMON, SEEK_SET);
        return false;
    }
    x->totals.faults = head.totals.faults > 0 ? head.totals.faults - 1 : 0;
    x->totals.states_before = head.totals.states_before;
    x->totals.wall_before = head.totals.wall_before;
    return true;
}

int muster_exploration_load(struct muster_exploration *x,
                            const struct muster_search_identity *identity, const char *path)
{
    struct checked_file f = {.file = fopen(path, "rbe")};
    struct head head = {0};
    if (!f.file && errno == ENOENT)
        return 0;
    if (!f.file) {
        muster_options_say("cannot read '%s': %s", path, strerror(errno));
        return MUSTER_EXIT_IO;
    }
    bool loaded = false;
    if (!get(&f, &head, HEAD_COMMON) || memcmp(head.magic, MAGIC, sizeof head.magic) != 0) {
        muster_options_say("'%s' was not written by 'muster explore'; name another file", path);
    } else if (is_same_search(&head.identity, identity, head.release < this_release(), path)) {
        loaded = head.release >= this_release()
                     ? get_rest(&f, &head, HEAD_COMMON, x)
                     : (head.release == 0 && get_rounds(f, head, HEAD_TAIL, x)) ||
                           get_rounds(f, head, HEAD_COMMON, x);
        if (!loaded)
            muster_options_say("'%s' is damaged; remove it to start over", path);
        else if (head.release < this_release())
            muster_options_say("'%s' is from an earlier release; resuming at '--faults %u'. What "
                               "it covers is not checked again: remove it if the code under test "
                               "has changed",
                               path, (unsigned)x->totals.faults);
    }
    (void)fclose(f.file);
    return loaded ? 0 : MUSTER_EXIT_INVALID;
}
