/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the program in `check`: see checker.h. */
#include "sim/hosts/command/checker.h"

#include "sim/hosts/command/child.h"
#include "sim/hosts/command/command_verdicts.h"
#include "sim/hosts/command/config/command_variables.h"
#include "sim/hosts/command/output/command_exit_quote.h"
#include "sim/hosts/command/service_limits.h"
#include "sim/world/limit_reached.h"
#include "sim/world/outside.h"
#include "trace/failure_evidence.h"

#include <errno.h>
#include <poll.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define POLL_MS 10

static void take_line(void *quote, const char *line)
{
    service_exit_quote_add(quote, line, 0);
}

/* False if it takes too long. */
static bool wait_for_end(struct child *c, muster_dur timeout, struct service_exit_quote *quote)
{
    const muster_time deadline = boot_time() + timeout;
    while (!child_has_ended(c)) {
        struct pollfd output = {c->output ? watch_fd(c->output) : -1, POLLIN, 0};
        if (boot_time() > deadline)
            return false;
        (void)poll(&output, 1, POLL_MS);
        (void)child_read(c, take_line, quote);
    }
    child_signal(c, SIGKILL); /* the rest of its group */
    while (child_read(c, take_line, quote) > 0 && boot_time() < deadline)
        continue;
    return true;
}

static __attribute__((format(printf, 4, 5))) void
fail(struct muster_world *w, enum muster_failure_cause cause, const struct muster_evidence *e,
     const char *format, ...)
{
    char text[PATH_MAX];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    muster_outside_fail_with(w, cause, muster_service_check.name, e, text);
}

static void run_program(struct muster_world *w, const char *trace, uv_loop_t *loop,
                        struct muster_memory *memory)
{
    const struct muster_service_config *config = service_config_of(muster_world_scenario(w));
    char path[PATH_MAX], how[CHILD_END_ROOM];
    struct child child = {0};
    struct service_exit_quote quote = {0};
    const char *const last[] = {realpath(trace, path) ? path : trace, NULL};
    const char **words = service_join_words(config->check.word, last, memory);
    const struct child_options options = {.words = words,
                                          .folder = muster_service_directory(config, &config->check,
                                                                             memory)};
    /* A checker that gives no verdict must not satisfy `expect_failure`. */
    const bool is_expected = muster_world_scenario(w)->expect_failure == &muster_service_check;
    const enum muster_failure_cause broken =
        is_expected ? MUSTER_CAUSE_UNMET : MUSTER_CAUSE_VIOLATION;
    const int error = child_start(&child, loop, memory, &options);
    if (error == -EAGAIN || error == -EMFILE || error == -ENFILE || error == -ENOMEM)
        muster_outside_fail(w, MUSTER_CAUSE_MACHINE, "machine",
                            "the host lacks processes, descriptors or memory to start `check`");
    if (error) {
        fail(w, broken, EVIDENCE(CANNOT_RUN), "cannot start '%s': %s", words[0], strerror(-error));
        return;
    }
    const bool has_ended = wait_for_end(&child, config->check_timeout, &quote);
    const int status = child_kill(&child);
    service_identify(w, &muster_service_check, config, &quote, child_end(status, how));
    if (!has_ended)
        muster_limit_reached(w, "'%s' has not ended in time; raise `check_timeout`", words[0]);
    else if (status != 0 && service_tests_failed(&quote.tests))
        fail(w, MUSTER_CAUSE_VIOLATION,
             EVIDENCE(COMMAND_FAILED, .status = &status, .quote = quote.words), "'%s' %s%s",
             words[0], child_end(status, how), quote.text);
    else if (status != 0)
        fail(w, status == SERVICE_NOT_EXECUTED ? broken : MUSTER_CAUSE_VIOLATION,
             EVIDENCE(COMMAND_FAILED, .status = &status, .quote = child.last), "%s%s'%s' %s%s",
             child.last, child.last[0] ? " (" : "", words[0], child_end(status, how),
             child.last[0] ? ")" : "");
    else
        (void)service_demand_tests(w, &quote, "`check`");
}

void run_checker(struct muster_world *w, const char *trace)
{
    const struct muster_service_config *config = service_config_of(muster_world_scenario(w));
    struct muster_memory memory = {0};
    uv_loop_t loop;
    if (!config || !config->check.word[0])
        return;
    if (uv_loop_init(&loop) != 0)
        muster_memory_short();
    run_program(w, trace, &loop, &memory);
    (void)uv_run(&loop, UV_RUN_NOWAIT); /* frees the closed pipe */
    (void)uv_loop_close(&loop);
    muster_memory_free(&memory);
}
