// SPDX-License-Identifier: Apache-2.0
// Behaves like journal.c.
#include <cstdio>
#include <fcntl.h>
#include <unistd.h>
#include <vector>

namespace store {
template <typename Entry> struct Log {
    int fd;
    std::vector<Entry> entries;

    void flush()
    {
        fsync(fd); // syncs
    }
    void cut();
    void append()
    {
        entries.push_back(dprintf(fd, "entry\n"));
        flush();
        if (entries.size() % 3 == 0)
            cut();
    }
};

template <typename Entry> void Log<Entry>::cut()
{
    dprintf(1, "cut\n"); // cuts
    flush();
    dprintf(1, "done\n");
}

void repair()
{
    dprintf(1, "repair\n"); // repairs
}

void compact()
{
    dprintf(1, "compact\n"); // compacts
}
}

int main(int count, char **)
{
    if (access("journal", F_OK) == 0)
        store::repair();
    if (count > 1)
        store::compact();
    store::Log<int> log{open("journal", O_WRONLY | O_CREAT, 0600)};
    for (;;) {
        sleep(1);
        log.append();
    }
}
