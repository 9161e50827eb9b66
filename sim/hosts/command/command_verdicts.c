/* SPDX-License-Identifier: Apache-2.0 */
/* See command_verdicts.h. */
#include "sim/hosts/command/command_verdicts.h"

#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/judge/allowed.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/observe/goals.h"
#include "sim/world/observe/mistakes.h"

#include <stdarg.h>
#include <stdio.h>
#include <sys/wait.h>

#define WRAPPER_TIME (100 * MUSTER_MILLISECOND) /* to exit with its child's status */

void service_warn(struct muster_world *w, const char *format, ...)
{
    char text[sizeof((struct muster_mistake *)0)->text];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    (void)mistake_add(w, MUSTER_MISTAKE_UNSUPPORTED, text, 0);
}

void service_not_executed(struct muster_world *w, uint32_t node, const char *property)
{
    char text[256];
    if (!w->scenario->expect_failure || strcmp(w->scenario->expect_failure->name, property) != 0)
        return;
    (void)snprintf(text, sizeof text,
                   "a program of %s could not be executed, which does not count as the expected "
                   "failure; check its path", muster_world_name(w, node));
    world_fail(w, MUSTER_CAUSE_NO_FAILURE, "expect_failure", text, (struct muster_mark){0});
}

void service_identify(struct muster_world *w, const struct muster_property *p,
                      const struct muster_service_config *c, const struct service_exit_quote *quote,
                      const char *how)
{
    char identity[MUSTER_IDENTITY_SIZE];
    struct muster_memory m = {0};
    const char *sources = muster_service_directory(c, c->run.file ? &c->run : &c->check, &m);
    service_exit_identity(quote, how, sources, identity);
    muster_memory_free(&m);
    world_identify(w, p, identity);
}

void service_identify_fatal_signal(struct muster_world *w, const struct service_crash *crash)
{
    for (uint32_t i = 0; i < w->scenario->property_count; i++)
        if (w->scenario->properties[i].property == &muster_service_no_fatal_signal)
            world_identify(w, &muster_service_no_fatal_signal, crash->identity);
}

bool service_demand_tests(struct muster_world *w, const struct service_exit_quote *quote,
                          const char *subject)
{
    const struct test_counts counts = test_totals_sum(&quote->tests.totals);
    if (counts.reports == 0)
        return true;
    if (counts.ran > 0 || counts.is_explained)
        muster_fail_unless(w, counts.ran > 0, "%s ran no test: all were skipped, or none was found",
                           subject);
    return counts.ran > 0 || !counts.is_explained;
}

static uint64_t count_faults(const struct muster_world *w)
{
    uint64_t count = 0;
    for (uint32_t i = 0; i < w->scenario->entry_count; i++)
        count += w->scenario->timeline[i].verb == MUSTER_DO_NAME ? 0 : w->entry[i].rounds;
    return count;
}

bool service_has_outlived_failures(const struct service_incarnations *x,
                                   const struct muster_world *w)
{
    return muster_time_since(w->now, x->started) > 2 * x->longest + MUSTER_SECOND;
}

void service_incarnation_begin(struct service_incarnations *x, const struct muster_world *w)
{
    x->started = w->now;
    x->faults = count_faults(w);
}

static void fail_for_crash(struct muster_world *w, const struct muster_evidence *e,
                           const char *identity, const char *text)
{
    const struct muster_property *expected = w->scenario->expect_failure;
    if (expected && expected != &muster_service_runs && w->recovery) {
        service_warn(w, "%s", text); /* the expected failure may yet come, and end the run */
        recovery_wait_defer(w, &muster_service_runs, e, text);
        return;
    }
    world_identify(w, &muster_service_runs, identity);
    world_fail_with(w, MUSTER_CAUSE_VIOLATION, muster_service_runs.name, e, text,
                    (struct muster_mark){0});
}

void service_judge_restart(struct muster_world *w, uint32_t node, int status,
                           const struct service_exit_quote *quote, const char *notice)
{
    const struct muster_service_config *config = muster_service_config_of(w, node);
    const char *signal = service_fatal_signal(status), *name = muster_world_name(w, node);
    char text[256 + sizeof quote->text + sizeof(struct allow_advice)];
    if (!signal)
        return;
    const struct allow_advice advice = allow_advice(
        w->scenario, EVIDENCE(EXITED, .detail = "aborted", .node = name, .quote = notice));
    (void)snprintf(text, sizeof text, "%s died of %s; `restart%s` restarts it%s%s", name, signal,
                   config->restart_after ? "_after" : "", quote->text,
                   strcmp(signal, "SIGABRT") == 0 ? advice.text : "");
    fail_for_crash(w,
                   EVIDENCE(EXITED, .node = name, .detail = "restarted", .status = &status,
                            .quote = quote->words), quote->crash.identity, text);
}

void service_judge_uncaught(struct muster_world *w, uint32_t node, const struct exit_facts *x,
                            const struct service_exit_quote *quote)
{
    if (service_is_fatal(x->status) || !uncaught_error_fails(x))
        return;
    const struct muster_service_config *config = muster_service_config_of(w, node);
    struct muster_evidence e = *EVIDENCE(UNCAUGHT_ERROR, .node = muster_world_name(w, node),
                                         .status = &x->status, .quote = quote->words);
    /* The same words may come from another bug, so an entry of `allow` names their place too. */
    const char *place = quote->crash.identity;
    (void)snprintf(e.subject, sizeof e.subject, "%.*s%s%.*s", (int)strcspn(place, ";"), place,
                   place[0] ? ": " : "", (int)strcspn(quote->words, "\n"), quote->words);
    if (allow_covers(w->scenario, &e))
        return;
    const struct allow_advice advice = allow_advice(w->scenario, &e);
    char text[FAILURE_TEXT_SIZE - 1]; /* a full one would be marked as cut */
    (void)snprintf(text, sizeof text, "%s died of an uncaught error; `restart%s` restarts it",
                   e.node, config->restart_after ? "_after" : "");
    service_text_append(text, sizeof text - strlen(advice.text), quote->text); /* only it is cut */
    memcpy(text + strlen(text), advice.text, strlen(advice.text) + 1);
    fail_for_crash(w, &e, quote->crash.identity, text);
}

void service_incarnation_exit(struct service_incarnations *x, const struct muster_world *w,
                              int status, bool was_ready)
{
    const bool has_failed = status != 0 || !was_ready;
    assert(x->started <= w->now);
    if (!has_failed || service_has_outlived_failures(x, w))
        x->longest = x->failures = 0;
    if (has_failed && x->faults == count_faults(w)) {
        x->failures++;
        x->longest = muster_time_max(x->longest, w->now - x->started);
    }
    x->succeeded = has_failed ? 0 : x->started;
    x->started = MUSTER_NEVER;
}

/* What `allow` knows of a child's crash: its place if that is known, and else its signal. */
static struct muster_evidence child_crash(const struct muster_world *w, uint32_t node, int status,
                                          const char *identity)
{
    return *EVIDENCE(EXITED, .detail = "child", .node = muster_world_name(w, node),
                     .subject = identity, .quote = service_fatal_signal(status));
}

void service_child_exit(struct service_incarnations *x, struct muster_world *w, uint32_t node,
                        int status, const struct service_crash *crash)
{
    /* A test runner judges its own children, and a death test expects them to crash. */
    if (!WIFSIGNALED(status) || !service_is_fatal(status) || x->child.due ||
        muster_service_config_of(w, node)->is_test)
        return;
    const struct muster_evidence e = child_crash(w, node, status, crash->identity);
    if (allow_covers(w->scenario, &e))
        return;
    x->child.due = w->now + WRAPPER_TIME;
    x->child.status = status;
    (void)snprintf(x->child.identity, sizeof x->child.identity, "%s", crash->identity);
}

void service_judge_child(struct service_incarnations *x, struct muster_world *w, uint32_t node)
{
    const char *name = muster_world_name(w, node);
    char text[256 + sizeof(struct allow_advice)];
    if (!x->child.due)
        return;
    x->child.due = 0;
    const struct muster_evidence e = child_crash(w, node, x->child.status, x->child.identity);
    (void)snprintf(text, sizeof text, "a child process of %s died of %s%s", name,
                   service_fatal_signal(x->child.status), allow_advice(w->scenario, &e).text);
    fail_for_crash(w, EVIDENCE(EXITED, .node = name, .detail = "child", .status = &x->child.status),
                   x->child.identity, text);
}

bool service_is_in_crash_loop(const struct service_incarnations *x, const struct muster_world *w)
{
    return x->failures >= SERVICE_CRASH_LOOP && !service_has_outlived_failures(x, w);
}

void service_incarnations_finish(const struct service_incarnations *x, struct muster_world *w,
                                 uint32_t node)
{
    if (service_is_in_crash_loop(x, w))
        service_warn(w, "%s ends the run in a crash loop; `muster run -v` shows its output",
                     muster_world_name(w, node));
}
