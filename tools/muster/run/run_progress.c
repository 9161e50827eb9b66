/* SPDX-License-Identifier: Apache-2.0 */
/* See run_progress.h. */
#include "tools/muster/run/run_progress.h"

#include "config/yaml/inert_text.h"
#include "reports/logs/log_lines.h"
#include "sim/runner/jobs.h"
#include "sim/secrets/redaction.h"

#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdatomic.h>
#include <unistd.h>

#define STATUS_EVERY (100 * MUSTER_MILLISECOND)
#define LINE_EVERY   (30 * MUSTER_SECOND)
#define LONG_RUN     (500 * MUSTER_MILLISECOND)
#define SLOTS_SIZE   (MUSTER_JOBS_MAX * sizeof(struct muster_progress_slot))

/* The last run that a worker began. The parent may read a mix of two runs, but only for display. */
struct muster_progress_slot {
    _Atomic pid_t worker; /* 0: never used, like all slots after it */
    _Atomic uint32_t scenario;
    _Atomic uint64_t seed;
    _Atomic muster_time began;   /* real time */
    _Atomic muster_time reached; /* virtual time of its last record; MUSTER_NEVER: none came */
    char trace[PATH_MAX];
    _Atomic bool has_failed; /* `failure` is complete */
    struct muster_run_result failure;
};

bool muster_progress_open(struct muster_progress *p)
{
    p->is_quiet |= p->log != NULL;
    p->is_terminal = !p->is_quiet && isatty(STDERR_FILENO);
    p->shown = p->is_terminal ? 0 : muster_runner_now();
    /* A copy, because the standard error of a worker is redirected. */
    if (p->log && !(p->log = fdopen(fcntl(fileno(p->log), F_DUPFD_CLOEXEC, 3), "w")))
        return false;
    p->slots = muster_subprocess_share(SLOTS_SIZE);
    return p->slots != NULL;
}

void muster_progress_close(struct muster_progress *p)
{
    muster_subprocess_unshare(p->slots, SLOTS_SIZE);
    if (p->log)
        (void)fclose(p->log);
}

/* ---- in a worker ---- */

void muster_progress_begin(struct muster_progress *p, uint32_t scenario, uint64_t seed,
                           const char *trace)
{
    for (uint32_t i = 0; !p->own; i = (i + 1) % MUSTER_JOBS_MAX) {
        pid_t owner = p->slots[i].worker;
        if ((owner == 0 || kill(owner, 0) != 0 || i == MUSTER_JOBS_MAX - 1) &&
            atomic_compare_exchange_strong(&p->slots[i].worker, &owner, getpid()))
            p->own = &p->slots[i];
    }
    p->own->has_failed = false;
    p->own->reached = MUSTER_NEVER;
    p->own->scenario = scenario;
    p->own->seed = seed;
    p->own->began = muster_runner_now();
    snprintf(p->own->trace, sizeof p->own->trace, "%s", trace ? trace : "");
}

void muster_progress_record(void *progress, const struct muster_world *w,
                            const struct muster_record *r)
{
    const struct muster_progress *p = progress;
    const bool streams = p->log && muster_process_has_logs(muster_world_scenario(w)->process->name);
    if (streams && p->own->reached == MUSTER_NEVER)
        muster_inert_printf(p->log, "%s, seed %" PRIu64 ":\n", p->scenarios[p->own->scenario].name,
                            muster_world_seed(w));
    atomic_store_explicit(&p->own->reached, r->time, memory_order_relaxed);
    if (!streams)
        return;
    static struct muster_redacted_streams seen;
    struct muster_memory m = {0};
    const struct muster_record shown =
        muster_redact_record(muster_world_scenario(w)->redaction, &seen, r, &m);
    muster_log_stream(p->log, w, &shown);
    muster_memory_free(&m);
}

void muster_progress_fail(void *progress, const struct muster_run_result *result)
{
    const struct muster_progress *p = progress;
    p->own->has_failed = false;
    p->own->failure = *result;
    atomic_store(&p->own->has_failed, true);
}

/* ---- in the parent ---- */

/* Write "NAME, seed 3: at 12.5 s of 60.0 s". False if the slot has no unfinished run. */
static bool describe(const struct muster_progress *p, const struct muster_progress_slot *slot,
                     char *text, size_t size)
{
    const struct muster_report_scenario *s = &p->scenarios[slot->scenario];
    const uint64_t seed = slot->seed;
    const muster_time reached = slot->reached;
    char at[32], duration[32];
    if (reached == MUSTER_NEVER || !s->runs || seed < s->seed_first || seed > s->seed_last ||
        s->runs[seed - s->seed_first].done)
        return false;
    muster_report_duration(reached, at, sizeof at);
    muster_report_duration(s->duration, duration, sizeof duration);
    if (slot->has_failed)
        snprintf(text, size, "%s, seed %" PRIu64 ": failed at %s, repeating it", s->name, seed, at);
    else if (reached > s->duration)
        snprintf(text, size, "%s, seed %" PRIu64 ": at %s, in recovery or final checks", s->name,
                 seed, at);
    else
        snprintf(text, size, "%s, seed %" PRIu64 ": at %s of %s", s->name, seed, at, duration);
    return true;
}

void muster_progress_show(struct muster_progress *p, const char *name)
{
    const muster_time now = muster_runner_now();
    char run[256] = "", line[320];
    if (p->is_quiet || now - p->shown < (p->is_terminal ? STATUS_EVERY : LINE_EVERY))
        return;
    muster_dur longest = LONG_RUN;
    for (uint32_t i = 0; i < MUSTER_JOBS_MAX && p->slots[i].worker; i++) {
        const muster_time began = p->slots[i].began;
        if (began > 0 && began + longest < now && describe(p, &p->slots[i], run, sizeof run))
            longest = now - began;
    }
    const uint32_t width = muster_report_width(stderr); /* a wrapped line could not be cleared */
    snprintf(line, width > 0 && width < sizeof line ? width : sizeof line,
             "%" PRIu64 " of %" PRIu64 " runs, %s", p->done, p->total, run[0] ? run : name);
    muster_progress_clear(p);
    muster_inert_printf(stderr, "%s%s", line, p->is_terminal ? "" : "\n");
    p->shown = now;
}

void muster_progress_clear(const struct muster_progress *p)
{
    if (p->is_terminal)
        fputs("\r\033[K", stderr);
}

void muster_progress_recover_failures(const struct muster_progress *p, FILE *out,
                                      void (*done)(void *, const struct muster_run_result *),
                                      void *cookie)
{
    for (uint32_t i = 0; i < MUSTER_JOBS_MAX && p->slots[i].worker; i++) {
        if (!p->slots[i].has_failed)
            continue;
        const struct muster_run_result *failure = &p->slots[i].failure;
        const struct muster_report_scenario *s = &p->scenarios[failure->scenario];
        if (s->runs[failure->seed - s->seed_first].done)
            continue;
        muster_progress_clear(p);
        muster_inert_printf(out, "stopped %s, seed %" PRIu64 " before confirming its failure\n",
                            s->name, failure->seed);
        done(cookie, failure);
    }
}

void muster_progress_print_unfinished(const struct muster_progress *p, FILE *out)
{
    char run[256];
    for (uint32_t i = 0; i < MUSTER_JOBS_MAX && p->slots[i].worker; i++) {
        if (!describe(p, &p->slots[i], run, sizeof run))
            continue;
        muster_inert_printf(out, "stopped %s\n", run);
        if (access(p->slots[i].trace, R_OK) == 0)
            muster_inert_printf(out, "    trace: %s\n", p->slots[i].trace);
    }
}
