/* SPDX-License-Identifier: Apache-2.0 */
/* The clocks of a program of the user's, by libfaketime. That library adds an offset to every clock
 * and lets them run faster from the program's start on. It reads both from a file. */
#include "sim/hosts/real/service_state.h"

#include "sim/hosts/real/playable.h"

#include <glob.h>
#include <inttypes.h>
#include <stdlib.h>

#define LIBRARY "/faketime/libfaketimeMT.so.1"

static const char *const places[] = {"/usr/lib/*" LIBRARY, "/usr/lib*" LIBRARY,
                                     "/usr/local/lib" LIBRARY};

static bool has_steps(const struct muster_scenario *s)
{
    return changes_clock(s, MUSTER_CLOCK_LEASE) || changes_clock(s, MUSTER_CLOCK_WALL);
}

static bool needs_library(const struct real_run *run, uint32_t p)
{
    const struct muster_clock_config *clock = &run->scenario->clock[p];
    return run->speed > 1 || clock->wall_offset || clock->drift_ppm || has_steps(run->scenario);
}

void service_clocks_open(struct service *s)
{
    bool is_needed = false;
    for (uint32_t p = 0; p < s->run->scenario->members; p++)
        is_needed = is_needed || needs_library(s->run, p);
    if (!is_needed)
        return;
    for (size_t i = 0; !s->faketime && i < sizeof places / sizeof *places; i++) {
        glob_t found = {0};
        if (glob(places[i], 0, NULL, &found) == 0)
            s->faketime = run_text(s->run, "%s", found.gl_pathv[0]);
        globfree(&found);
    }
    if (!s->faketime)
        run_give_up(s->run, "`speed` and the clocks of members need libfaketime; install the "
                            "package of that name");
}

/* How fast the member's clocks run, in millionths of the real speed. */
static uint64_t rate_ppm(const struct service_member *m)
{
    const struct real_run *run = m->service->run;
    return run->speed * (uint64_t)((int64_t)MUSTER_PPM + run->scenario->clock[m->index].drift_ppm);
}

/* Returns the path of the file. */
static const char *write_clock(struct service_member *m)
{
    struct real_run *run = m->service->run;
    const int64_t offset = m->life.clock_offset + m->clock_steps;
    const uint64_t size = (uint64_t)llabs(offset), rate = rate_ppm(m);
    const char *path = run_text(run, "%s/clock-%u", run->folder, m->index + 1);
    const char *speed = rate == MUSTER_PPM ? ""
                                           : run_text(run, " x%" PRIu64 ".%06" PRIu64,
                                                      rate / MUSTER_PPM, rate % MUSTER_PPM);
    run_write_file(run, path,
                   run_text(run, "%c%" PRIu64 ".%09" PRIu64 "%s\n", offset < 0 ? '-' : '+',
                            size / MUSTER_SECOND, size % MUSTER_SECOND, speed));
    return path;
}

uint32_t service_clock_start(struct service_member *m, const char *variables[CLOCK_VARIABLES_MAX])
{
    struct real_run *run = m->service->run;
    const char *preloaded = getenv("LD_PRELOAD");
    uint32_t count = 0;
    if (!needs_library(run, m->index))
        return 0;
    /* The clock has gained so much since time 0, whether the program ran or not. */
    const int64_t elapsed_ms = (int64_t)((boot_time() - run->began) / MUSTER_MILLISECOND);
    m->life.clock_offset = run->scenario->clock[m->index].wall_offset +
                           elapsed_ms * ((int64_t)rate_ppm(m) - (int64_t)MUSTER_PPM);
    variables[count++] = run_text(run, "LD_PRELOAD=%s%s%s", preloaded ? preloaded : "",
                                  preloaded ? ":" : "", m->service->faketime);
    variables[count++] = run_text(run, "FAKETIME_TIMESTAMP_FILE=%s", write_clock(m));
    variables[count++] = changes_clock(run->scenario, MUSTER_CLOCK_WALL)
                             ? "FAKETIME_DONT_FAKE_MONOTONIC=1"
                             : "FAKETIME_DONT_FAKE_MONOTONIC=0";
    if (has_steps(run->scenario))
        variables[count++] = "FAKETIME_NO_CACHE=1";
    return count;
}

void service_clock_step(struct service_member *m, int64_t step)
{
    m->clock_steps += step;
    (void)write_clock(m);
}
