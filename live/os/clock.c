/* SPDX-License-Identifier: Apache-2.0 */
/* The clocks of a real machine. */
#include "live/os/clock.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define BOOT_FILE "/proc/sys/kernel/random/boot_id"
#define WALL_MAX  UINT64_C(253402300799999) /* the last ms of the year 9999 */

static struct timespec read_clock(clockid_t clock, const char *name)
{
    struct timespec t;
    if (clock_gettime(clock, &t) != 0) {
        perror(name);
        exit(70); /* without a lease clock nothing that follows is safe */
    }
    return t;
}

muster_time muster_live_clock(void)
{
    struct timespec t = read_clock(CLOCK_BOOTTIME, "CLOCK_BOOTTIME");
    return (muster_time)t.tv_sec * MUSTER_SECOND + (muster_time)t.tv_nsec;
}

uint64_t muster_live_wall(void)
{
    struct timespec t = read_clock(CLOCK_REALTIME, "CLOCK_REALTIME");
    return (uint64_t)t.tv_sec * 1000 + (uint64_t)t.tv_nsec / 1000000;
}

void muster_live_wall_text(uint64_t wall, char text[MUSTER_LIVE_WALL_ROOM])
{
    struct tm t;
    char second[24];
    wall = wall < WALL_MAX ? wall : WALL_MAX;
    time_t seconds = (time_t)(wall / 1000);
    (void)gmtime_r(&seconds, &t);
    (void)strftime(second, sizeof second, "%Y-%m-%dT%H:%M:%S", &t);
    (void)snprintf(text, MUSTER_LIVE_WALL_ROOM, "%s.%03uZ", second, (unsigned)(wall % 1000));
}

void muster_live_boot(char id[MUSTER_LIVE_BOOT_ROOM])
{
    FILE *file = fopen(BOOT_FILE, "re");
    if (!file || !fgets(id, MUSTER_LIVE_BOOT_ROOM, file))
        id[0] = 0;
    id[strcspn(id, "\n")] = 0;
    if (file)
        (void)fclose(file);
}
