/* SPDX-License-Identifier: Apache-2.0 */
/* Ends a process that hangs. A timer ticks once a second. Counting ticks instead of reading a clock
 * avoids false alarms after the machine has slept or the program was stopped. */
#include "sim/os/outcome.h"
#include "sim/runner/watchdog.h"
#include "sim/world.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <sys/time.h>
#include <unistd.h>

static struct {
    const struct muster_arena *arena;   /* of the watched world; null: none */
    const struct muster_player *player; /* of the watched replay; null: none */
    const char *path;                   /* the file being loaded; else null */
    uint64_t records;                   /* number of records at the last tick that saw a new one */
    int ticks;                          /* ticks since then */
    int patience;                       /* ticks after which the process is ended */
} watched = {.patience = MUSTER_WATCHDOG_SECONDS};

static void set_timer(time_t seconds)
{
    const struct itimerval every = {{seconds, 0}, {seconds, 0}};
    setitimer(ITIMER_REAL, &every, NULL);
}

static _Noreturn void end_process(const struct muster_world_moment *moment)
{
    char text[400];
    int size =
        snprintf(text, sizeof text, "%s%s%s does not return from %s at %" PRIu64 " ms\n",
                 moment->place, moment->place[0] ? ": " : "",
                 moment->member ? moment->member : "the world",
                 moment->member ? moment->input : "an event", moment->now / MUSTER_MILLISECOND);
    (void)!write(STDERR_FILENO, text, (size_t)size);
    signal(MUSTER_WATCHDOG_SIGNAL, SIG_DFL);
    raise(MUSTER_WATCHDOG_SIGNAL);
    _exit(1);
}

static void watch_load(void)
{
    char text[400];
    if (++watched.ticks < watched.patience)
        return;
    int size = snprintf(text, sizeof text,
                        "%.300s: error: loading does not end; does its script loop "
                        "before it first waits?\n",
                        watched.path);
    (void)!write(STDERR_FILENO, text, (size_t)size);
    _exit(MUSTER_EXIT_INVALID);
}

static bool look(struct muster_world_moment *moment)
{
    return (watched.player && muster_player_look(watched.player, moment)) ||
           (watched.arena && muster_world_look(watched.arena, moment));
}

static void tick(int)
{
    struct muster_world_moment moment;
    if (watched.path)
        watch_load();
    if (!look(&moment))
        return;
    watched.ticks = moment.records == watched.records ? watched.ticks + 1 : 0;
    watched.records = moment.records;
    if (watched.ticks >= watched.patience)
        end_process(&moment);
}

void muster_watchdog_shorten(void)
{
    watched.patience = 2;
}

static void start_watching(void)
{
    const struct sigaction action = {.sa_handler = tick, .sa_flags = SA_RESTART};
    watched.ticks = 0;
    sigaction(SIGALRM, &action, NULL);
    set_timer(1);
}

void muster_watchdog_begin(const struct muster_arena *a)
{
    watched.arena = a;
    start_watching();
}

void muster_watchdog_play(const struct muster_player *player)
{
    watched.arena = NULL;
    watched.player = player;
    start_watching();
}

void muster_watchdog_load(const char *path)
{
    watched.path = path;
    start_watching();
}

void muster_watchdog_end(void)
{
    set_timer(0);
    watched.arena = NULL;
    watched.player = NULL;
    watched.path = NULL;
}
