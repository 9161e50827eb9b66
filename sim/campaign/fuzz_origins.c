/* SPDX-License-Identifier: Apache-2.0 */
/* Tells scenarios of the same name apart by their files, and matches stored files to them. */
#include "sim/campaign/fuzz.h"

#include "sim/scenario/stored/finding_key.h"
#include "sim/scenario/stored/origin.h"
#include "sim/world/scenario_hash.h"

#include <limits.h>
#include <stdlib.h>

#define LOST 2 /* the origin of a finding whose file is not found; no path has this hash */

static uint64_t hash_path(const char *path)
{
    return muster_hash_mix(0, path, 0) | 1;
}

uint64_t muster_fuzz_own_origin(const struct muster_scenario *s)
{
    struct muster_memory m = {0};
    const struct muster_doc *root, *variables;
    const char *path = muster_origin_of(s, &root, &variables, &m);
    const uint64_t origin = path ? hash_path(path) : 0;
    muster_memory_free(&m);
    return origin;
}

uint64_t muster_fuzz_frame_origin(const struct muster_fuzz *x, uint32_t frame)
{
    return x->subjects ? x->subjects[frame].origin : 0;
}

const char *muster_fuzz_label(const struct muster_fuzz *x, uint32_t frame)
{
    return x->subjects && x->subjects[frame].label ? x->subjects[frame].label
                                                   : x->frames[frame].name;
}

static bool has_path(const struct muster_scenario *s, const char *tail)
{
    char path[PATH_MAX];
    if (!s || !realpath(s->path, path) || strlen(path) <= strlen(tail))
        return false;
    const char *end = path + strlen(path) - strlen(tail);
    return end[-1] == '/' && strcmp(end, tail) == 0;
}

/* The command may name a file that the finding's own search has not reached. */
static uint64_t find_by_tail(const struct muster_fuzz *x, const char *tail)
{
    uint64_t found = 0;
    for (uint32_t i = 0; i < x->frame_count; i++) {
        if (!has_path(x->frames[i].scenario, tail))
            continue;
        if (found && found != muster_fuzz_frame_origin(x, i))
            return LOST;
        found = muster_fuzz_frame_origin(x, i);
    }
    return found ? found : LOST;
}

uint64_t muster_fuzz_stored_origin(const struct muster_fuzz *x, const struct muster_scenario *s)
{
    char own[PATH_MAX];
    const uint64_t origin = muster_fuzz_own_origin(s);
    if (origin && realpath(s->path, own) && origin != hash_path(own)) /* else it has no link */
        return origin;
    const struct muster_doc *file = muster_doc_get(muster_doc_get(s->root, "finding"), "file");
    return file && file->text ? find_by_tail(x, file->text) : 0;
}

bool muster_fuzz_known_is_of(const struct muster_known_finding *known, const char *scenario,
                             uint64_t origin)
{
    return muster_finding_comes_from(known->scenario, scenario) &&
           muster_fuzz_origins_agree(known->origin, origin);
}

bool muster_fuzz_known_is_of_frame(const struct muster_fuzz *x,
                                   const struct muster_known_finding *known, uint32_t frame)
{
    return muster_fuzz_known_is_of(known, x->frames[frame].name,
                                   muster_fuzz_frame_origin(x, frame));
}
