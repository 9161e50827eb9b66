/* SPDX-License-Identifier: Apache-2.0 */
/* The switch of a build with many changes: see switch.h. */
#include "tests/mutate/mutation/switch.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

int mutate_change;

static int reached_fd = -1;
static pid_t first_process;

/* Uses no heap and keeps errno, because tests watch both. */
static void write_line(const char *word, uint64_t number)
{
    char line[32];
    const int saved = errno;
    const int size = snprintf(line, sizeof line, "%s%" PRIu64 "\n", word, number);
    if (write(reached_fd, line, (size_t)size) != size)
        abort();
    errno = saved;
}

static void watch_all(void)
{
    memset(mutate_is_watched + 1, 1, (size_t)mutate_count);
}

void mutate_report(int change)
{
    mutate_is_watched[change] = 0;
    write_line("", (uint64_t)change);
}

void mutate_begin_run(uint64_t seed)
{
    if (reached_fd < 0)
        return;
    write_line("run ", seed);
    watch_all();
}

const char *mutate_script(const char *text)
{
    for (const struct mutate_text *t = mutate_texts; text && t->change; t++) {
        if (t->change == mutate_change && strcmp(t->before, text) == 0)
            return t->after;
        MUTATE_PROBE(t->change, strcmp(t->before, text) == 0);
    }
    return text;
}

/* Kill the first process, not only this one: muster would replace a worker that hangs. */
static void on_cpu_limit(int number)
{
    (void)number;
    kill(first_process, SIGKILL);
    _exit(EXIT_FAILURE);
}

static int number_from_environment(const char *name)
{
    const char *value = getenv(name);
    return value ? (int)strtol(value, NULL, 10) : 0;
}

/* Runs before the constructors that register unit tests. */
__attribute__((constructor(101))) static void read_environment(void)
{
    const char *reached = getenv("MUTATE_REACHED");
    const rlim_t seconds = (rlim_t)number_from_environment("MUTATE_CPU_SECONDS");
    mutate_change = number_from_environment("MUTATE_CHANGE");
    first_process = getpid();
    setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    if (seconds > 0) {
        signal(SIGXCPU, on_cpu_limit);
        setrlimit(RLIMIT_CPU, &(struct rlimit){seconds, seconds + 1});
    }
    if (reached) {
        reached_fd = open(reached, O_WRONLY | O_APPEND | O_CLOEXEC);
        if (reached_fd < 0)
            abort();
        watch_all();
    }
}
