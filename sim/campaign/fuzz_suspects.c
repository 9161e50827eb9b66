/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a suspected failure from being lost while its control runs and its repeat are under way,
 * even if the campaign is killed. `--merge` and a restarted shard run such a file as usual. */
#include "sim/campaign/fuzz.h"

#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"
#include "sim/scenario/stored/origin.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

static char room[MUSTER_PLAN_TEXT_MAX];

static const char *save_text(struct muster_fuzz *x, const struct muster_plan *p, const char *text,
                             const char *prefix, struct muster_memory *m)
{
    if (!x->request.out)
        return NULL;
    const char *stem =
        muster_tool_format(m, "%s/unshrunk/%s-%" PRIu64, x->request.out, prefix, p->seed);
    const char *path = muster_finding_unused_path(stem, m);
    if (muster_atomic_write(path, muster_stored_scenario(text, path, p->origin, m)))
        return path;
    x->say("cannot write '%s': %s", path, strerror(errno));
    x->code = muster_more_severe(x->code, MUSTER_EXIT_IO);
    return NULL;
}

const char *muster_fuzz_save_plan_aside(struct muster_fuzz *x, const struct muster_plan *p,
                                        const char *prefix, struct muster_memory *m)
{
    (void)muster_plan_write(p, room);
    return save_text(x, p, room, prefix, m);
}

const char *muster_fuzz_save_input(struct muster_fuzz *x, uint32_t input, const char *prefix,
                                   struct muster_memory *m)
{
    return save_text(x, &x->plans[input], muster_fuzz_text_of(x, input, room), prefix, m);
}

/* A stored input has its file, and a model's run ends within moments. */
void muster_fuzz_save_suspects(struct muster_fuzz *x)
{
    for (uint64_t n = x->merged; x->draws && n < x->assigned; n++) {
        const uint32_t i = (uint32_t)(n % MUSTER_FUZZ_WINDOW);
        if (x->suspect[i] || x->seen[i].stage != MUSTER_STAGE_SUSPECTED ||
            !x->frames[x->frame_of[i]].real_programs || muster_fuzz_has_first_failure(x) ||
            (x->done[i] && !muster_run_result_fails(&x->results[i])))
            continue;
        struct muster_memory m = {0};
        const char *path = muster_fuzz_save_input(x, i, "suspected", &m);
        x->suspect[i] = strdup(path ? path : "");
        muster_memory_free(&m);
    }
}

static void delete_input(char *path)
{
    if (path && path[0] && unlink(path) == 0) {
        *strrchr(path, '/') = 0;
        (void)rmdir(path); /* unless it has other files */
    }
}

void muster_fuzz_clear_suspect(struct muster_fuzz *x, uint32_t input)
{
    delete_input(x->suspect[input]);
    free(x->suspect[input]);
    x->suspect[input] = NULL;
}

void muster_fuzz_keep_input(struct muster_fuzz *x, uint32_t input, struct muster_fuzz_finding *f)
{
    struct muster_memory m = {0};
    const char *path =
        x->suspect[input] ? x->suspect[input] : muster_fuzz_save_input(x, input, "suspected", &m);
    snprintf(f->input, sizeof f->input, "%s", path ? path : "");
    muster_memory_free(&m);
    free(x->suspect[input]);
    x->suspect[input] = NULL;
}

void muster_fuzz_settle_input(const struct muster_fuzz *x, struct muster_fuzz_finding *f)
{
    if (f->path[0] || f->aside[0] || f->same || f->known)
        delete_input(f->input);
    else if (f->input[0])
        x->say("the finding of %s is not written, but its input is; `muster run %s` reproduces it",
               f->property, f->input);
    f->input[0] = 0;
}

void muster_fuzz_report_suspects(struct muster_fuzz *x)
{
    for (uint32_t i = 0; i < MUSTER_FUZZ_WINDOW; i++) {
        const bool has_passed = x->done[i] && !muster_run_result_fails(&x->results[i]);
        if (has_passed || muster_fuzz_has_first_failure(x))
            muster_fuzz_clear_suspect(x, i);
        if (x->suspect[i] && x->suspect[i][0])
            x->say("input %" PRIu64 " seems to fail, but has no verdict yet; `muster run %s` gives "
                   "one", x->plans[i].seed, x->suspect[i]);
        free(x->suspect[i]);
        x->suspect[i] = NULL;
    }
}
