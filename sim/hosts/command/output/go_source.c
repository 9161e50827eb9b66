/* SPDX-License-Identifier: Apache-2.0 */
/* See go_source.h. */
#include "sim/hosts/command/output/go_source.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LINE_SIZE 4096
#define DEPTH_MAX 8 /* of the directories that are searched */

enum { LOGS = 1, MAY_FAIL = 2 }; /* what files say; bits */

struct search {
    char file[NAME_MAX + 1], function[256];
    unsigned long line;
};

static bool only_logs(const char *line)
{
    return (strstr(line, ".Log(") || strstr(line, ".Logf(")) && !strstr(line, ".Fail") &&
           !strstr(line, ".Fatal") && !strstr(line, "t.Error");
}

static unsigned read_file(const struct search *s, int directory)
{
    const int fd = openat(directory, s->file, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    FILE *file = fd < 0 ? NULL : fdopen(fd, "r");
    char line[LINE_SIZE];
    bool has_test = false, logs = false;
    for (unsigned long number = 1; file && fgets(line, sizeof line, file);) {
        has_test |= strncmp(line, s->function, strlen(s->function)) == 0;
        logs |= number == s->line && only_logs(line);
        number += strchr(line, '\n') != NULL;
    }
    if (file)
        (void)fclose(file);
    else if (fd >= 0)
        close(fd);
    return !has_test ? 0 : logs ? LOGS : MAY_FAIL;
}

/* Closes fd, which may be negative. Go's tools also skip these directories. */
static unsigned read_tree(const struct search *s, int fd, unsigned depth)
{
    DIR *entries = fd < 0 ? NULL : fdopendir(fd);
    if (!entries) {
        if (fd >= 0)
            close(fd);
        return 0;
    }
    unsigned found = read_file(s, fd);
    for (const struct dirent *one; depth < DEPTH_MAX && (one = readdir(entries));) {
        const int flags = O_RDONLY | O_CLOEXEC | O_DIRECTORY | O_NOFOLLOW;
        if ((one->d_type == DT_DIR || one->d_type == DT_UNKNOWN) && !strchr("._", one->d_name[0]) &&
            strcmp(one->d_name, "vendor") != 0 && strcmp(one->d_name, "node_modules") != 0)
            found |= read_tree(s, openat(fd, one->d_name, flags), depth + 1);
    }
    (void)closedir(entries);
    return found;
}

bool go_source_only_logs(const char *directory, const char *test, const char *place)
{
    const char *colon = strrchr(place, ':');
    if (!colon)
        return false;
    struct search s = {.line = strtoul(colon + 1, NULL, 10)};
    (void)snprintf(s.file, sizeof s.file, "%.*s", (int)(colon - place), place);
    (void)snprintf(s.function, sizeof s.function, "func %.*s(", (int)strcspn(test, "/"), test);
    return read_tree(&s, open(directory, O_RDONLY | O_CLOEXEC | O_DIRECTORY), 0) == LOGS;
}
