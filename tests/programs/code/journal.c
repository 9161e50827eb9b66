/* SPDX-License-Identifier: Apache-2.0 */
/* Appends an entry each second, and cuts the log at every third. */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static int fd, entries;

static void flush(void)
{
    if (fsync(fd) != 0) /* syncs */
        abort();
}

static void cut(void)
{
    dprintf(1, "cut\n"); /* cuts */
    flush();
    dprintf(1, "done\n");
}

static void append(void)
{
    dprintf(fd, "entry\n");
    flush();
    if (++entries % 3 == 0)
        cut();
}

void repair(void)
{
    dprintf(1, "repair\n"); /* repairs */
}

void compact(void)
{
    dprintf(1, "compact\n"); /* compacts */
}

int main(int count, char **arguments)
{
    if (access("journal", F_OK) == 0)
        repair();
    if (count > 1)
        compact();
    fd = open("journal", O_WRONLY | O_CREAT, 0600);
    for (;;) {
        sleep(1);
        append();
    }
}
