/* SPDX-License-Identifier: Apache-2.0 */
/* usage: sequences prepare|run FIRST COUNT [DIGITS]
 * Prints a paragraph for each seed, or each that ends in one of the digits; see sequences.h. */
#include "tests/programs/kernel/sequences.h"

#include <linux/capability.h>
#include <signal.h>

#define FILE_FAMILIES 4 /* they come first */

int slots[SLOTS] = {-1, -1, -1, -1};

static void (*const families[])(const char *top) = {
    host_file_sequence, file_sequence, permission_sequence, inotify_sequence, tcp_sequence,
    udp_sequence,       unix_sequence, pipe_sequence,       event_sequence,   timer_sequence};

unsigned below(unsigned limit)
{
    return (unsigned)random() % limit;
}

long choose(const long *values, size_t count)
{
    const long value = values[below(count)];
    printf("%#lx ", value);
    return value;
}

long report(const char *name, long result)
{
    if (result < 0)
        printf("%s: error %s\n", name, strerror(errno));
    else
        printf("%s: %ld\n", name, result);
    return result;
}

void print_data(const char *data, long size)
{
    for (long i = 0; i < size; i++)
        printf("%02x%s", (uint8_t)data[i], i + 1 < size ? "" : "\n");
}

int any_descriptor(void)
{
    int fd = -1;
    for (int tries = 0; tries < SLOTS && fd < 0; tries++)
        fd = slots[below(SLOTS)];
    printf("fd %d ", fd);
    return fd;
}

void keep(long fd)
{
    unsigned slot = below(SLOTS);
    if (fd < 0)
        return;
    for (unsigned i = 0; i < SLOTS; i++)
        slot = slots[i] < 0 ? i : slot;
    if (slots[slot] >= 0) {
        printf("fd %d ", slots[slot]);
        CALL(close, slots[slot]);
    }
    slots[slot] = (int)fd;
}

void close_slots(void)
{
    for (int i = 0; i < SLOTS; i++) {
        if (slots[i] >= 0)
            close(slots[i]);
        slots[i] = -1;
    }
}

int main(int argc, char **argv)
{
    static char buffer[1 << 16];
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct none[2] = {{0}}; /* so that root is an ordinary owner */
    if (argc < 4 || syscall(SYS_capset, &header, none) != 0)
        return 2;
    const unsigned long first = strtoul(argv[2], NULL, 10), count = strtoul(argv[3], NULL, 10);
    setvbuf(stdout, buffer, _IOFBF, sizeof buffer);
    signal(SIGPIPE, SIG_IGN);
    umask(022);
    for (unsigned long seed = first; seed < first + count; seed++) {
        char top[32];
        if (argc > 4 && !strchr(argv[4], '0' + (int)(seed % COUNT(families))))
            continue;
        snprintf(top, sizeof top, "t%lu", seed);
        srandom(seed + 1);
        if (strcmp(argv[1], "run") == 0) {
            printf("seed %lu\n", seed);
            families[seed % COUNT(families)](top);
            close_slots();
            if (seed % COUNT(families) < FILE_FAMILIES && getenv("MUSTER_NODE"))
                sync(); /* or the undo log would fill */
            puts("end\n");
        } else if (families[seed % COUNT(families)] == host_file_sequence) {
            populate(top, 0);
        }
    }
    return 0;
}
