/* SPDX-License-Identifier: Apache-2.0 */
/* Prints the keys in Redis at one point of a trace. The trace does not contain them, so the run is
 * repeated from its seed, and used only if it reaches the same record with the same hash. A walk
 * keeps snapshots of that run, so that it is not repeated from its beginning each time. */
#include "config/yaml/inert_text.h"
#include "reports/printable.h"
#include "sim/runner/run_scenario.h"
#include "sim/runner/watchdog.h"
#include "sim/trace/checkpoints.h"
#include "tools/muster/replay/replay_options.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define KEYS_MAX          40    /* keys that are printed; the rest is counted */
#define PARTS_MAX         10    /* likewise the fields, members or elements of one key */
#define VALUE_MAX         100   /* bytes that are printed of a value */
#define SNAPSHOT_DISTANCE 20000 /* records between two snapshots */

/* How far a run has come. A checkpoint has this, and then the snapshot of the world. */
struct progress {
    uint64_t records, hash;
};

struct muster_replay_rerun {
    struct muster_scenario scenario; /* the trace's, with fewer properties */
    struct muster_arena arena;
    struct muster_world *world;
    struct muster_checkpoints checkpoints;
    struct progress done;
    struct progress wanted; /* where the keys are printed */
    uint32_t keys;
    bool arrived;
};

static void print_bytes(struct muster_bytes data, size_t max)
{
    char room[256];
    struct muster_text t = muster_text_in(room, max < sizeof room ? max + 1 : sizeof room);
    muster_printable_add(&t, data, '?');
    muster_inert_printf(stdout, "%s", room);
    if (muster_text_is_cut(&t))
        printf("…");
}

/* cookie: counts the parts of the key. */
static void print_part(void *cookie, struct muster_bytes name, const struct muster_bytes *value)
{
    uint32_t *count = cookie;
    if ((*count)++ >= PARTS_MAX)
        return;
    printf("        ");
    print_bytes(name, VALUE_MAX);
    if (value) {
        printf(" = ");
        print_bytes(*value, VALUE_MAX);
    }
    printf("\n");
}

static void print_key(void *cookie, const struct muster_world_key *key)
{
    struct muster_replay_rerun *x = cookie;
    if (x->keys++ >= KEYS_MAX)
        return;
    printf("    %s%" PRIu32 "%s  ", key->master ? "master " : "replica ", key->instance,
           key->up ? "" : " (down)");
    print_bytes(key->key, VALUE_MAX);
    printf(" = ");
    if (strcmp(key->type, "string") != 0)
        printf("(%s of %" PRIu32 ")", key->type, key->parts);
    print_bytes(key->value, VALUE_MAX);
    if (key->expires_ms > 0)
        printf("  (%" PRIu64 " ms)", key->expires_ms);
    printf("\n");
    uint32_t parts = 0;
    muster_world_key_parts(x->world, key, print_part, &parts);
    if (parts > PARTS_MAX)
        printf("        %" PRIu32 " more\n", parts - PARTS_MAX);
}

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct muster_replay_rerun *x = cookie;
    x->done = (struct progress){r->number, muster_world_hash(w)};
    if (x->done.records != x->wanted.records || x->done.hash != x->wanted.hash)
        return;
    x->arrived = true;
    printf("store\n");
    muster_world_keys(w, print_key, x);
    if (x->keys > KEYS_MAX)
        printf("    %" PRIu32 " more keys\n", x->keys - KEYS_MAX);
    if (x->keys == 0)
        printf("    no key\n");
}

/* ---- the run ---- */

static void keep_snapshot(struct muster_replay_rerun *x)
{
    const size_t position = (size_t)x->done.records;
    const struct muster_checkpoint *last = muster_checkpoints_before(&x->checkpoints, position);
    if (position < (last ? last->position : 0) + SNAPSHOT_DISTANCE / 2)
        return;
    struct progress *copy =
        muster_checkpoints_add(&x->checkpoints, position,
                               sizeof *copy + muster_world_snapshot_size(x->world));
    if (!copy)
        return;
    *copy = x->done;
    muster_world_snapshot(x->world, copy + 1);
}

/* Put the world before the wanted record, at a checkpoint or at its beginning. False if the arena
 * is too small. */
static bool rewind_world(struct muster_replay_rerun *x, const struct muster_replay_view *view)
{
    const struct muster_checkpoint *c =
        muster_checkpoints_before(&x->checkpoints, (size_t)x->wanted.records - 1);
    if (c) {
        const struct progress *copy = c->bytes;
        x->done = *copy;
        muster_world_restore(x->world, copy + 1);
    } else {
        x->done = (struct progress){0, MUSTER_HASH_START};
        muster_arena_reset(&x->arena, 0);
        x->world = muster_world_create(&x->arena, &x->scenario, view->trace->seed);
    }
    if (x->world)
        muster_world_sink(x->world, on_record, x);
    return x->world != NULL;
}

/* Run up to the time of the wanted record. A walk stops on the way, to take snapshots. */
static void run_world(struct muster_replay_rerun *x, const struct muster_replay_view *view)
{
    const size_t wanted = (size_t)x->wanted.records;
    bool goes_on = true;
    for (size_t stop = (size_t)x->done.records; goes_on && stop < wanted;) {
        const size_t half = (wanted - stop) / 2;
        stop = view->walks && half >= SNAPSHOT_DISTANCE ? stop + half : wanted;
        goes_on = muster_world_run(x->world, muster_trace_at(view->trace, stop - 1)->time);
        if (goes_on && view->walks)
            keep_snapshot(x);
    }
}

/* Properties take time, and change no record, except that the one that fails ends the run. failed:
 * its name; null: none. */
static void keep_only_property(struct muster_scenario *s, const char *failed)
{
    const struct muster_property_use *all = s->properties;
    const uint32_t count = s->property_count;
    s->property_count = 0;
    for (uint32_t i = 0; failed && i < count; i++) {
        if (strcmp(all[i].property->name, failed) != 0)
            continue;
        s->properties = &all[i];
        s->property_count = 1;
    }
}

/* Null if there is no memory for it. */
static struct muster_replay_rerun *create_rerun(const struct muster_replay_view *view)
{
    struct muster_replay_rerun *x = calloc(1, sizeof *x);
    if (!x || muster_arena_map(&x->arena, MUSTER_RUNNER_ARENA, NULL) != 0) {
        free(x);
        return NULL;
    }
    x->scenario = *muster_player_scenario(view->player);
    keep_only_property(&x->scenario, view->trace->property);
    return x;
}

void muster_replay_rerun_free(struct muster_replay_rerun *rerun)
{
    if (!rerun)
        return;
    muster_checkpoints_free(&rerun->checkpoints);
    muster_arena_unmap(&rerun->arena);
    free(rerun);
}

void muster_instant_store(struct muster_replay_view *x)
{
    const struct muster_kinds executed = muster_kinds_of(MUSTER_EVENT_EXECUTED);
    const size_t position = muster_player_position(x->player);
    if (muster_trace_find(x->trace, &executed, 0) >= position)
        return; /* Redis has done nothing so far */
    if (!x->rerun && !(x->rerun = create_rerun(x)))
        return;
    struct muster_replay_rerun *rerun = x->rerun;
    rerun->wanted = (struct progress){position, muster_player_hash(x->player)};
    rerun->keys = 0;
    rerun->arrived = false;
    fflush(stdout); /* the code under test may crash below */
    if (rewind_world(rerun, x)) {
        muster_watchdog_begin(&rerun->arena);
        run_world(rerun, x);
        muster_watchdog_play(x->player);
    }
    if (!rerun->arrived)
        printf("store\n    unknown: this version cannot repeat the run from its seed\n");
}
