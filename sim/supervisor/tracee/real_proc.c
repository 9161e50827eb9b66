/* SPDX-License-Identifier: Apache-2.0 */
/* Reads what the real /proc says about a program. */
#include "sim/supervisor/tracee/tracee.h"

#include <sys/mman.h>

char *sv_real_proc(const struct sv_thread *t, const char *name)
{
    return sv_format("/proc/%d/%s", t->real_id, name);
}

const char *sv_real_status(pid_t real_id, const char *key)
{
    FILE *status = fopen(sv_format("/proc/%d/status", real_id), "re");
    const char *value = "";
    const size_t size = strlen(key);
    if (!status)
        return value;
    for (char line[256]; fgets(line, sizeof line, status);)
        if (strncmp(line, key, size) == 0 && strncmp(line + size, ":\t", 2) == 0)
            value = sv_format("%s", line + size + 2);
    (void)fclose(status);
    return value;
}

struct sv_mapping *sv_mappings(const struct sv_thread *t)
{
    struct sv_mapping *first = NULL, **last = &first;
    FILE *maps = fopen(sv_real_proc(t, "maps"), "re");
    if (!maps)
        sv_fail_with(t, errno,
                     sv_format("cannot read a program's memory map: %s", strerror(errno)));
    /* "START-END rwxp OFFSET DEVICE INODE NAME" */
    for (char line[5 * PATH_MAX], *rest; fgets(line, sizeof line, maps); last = &(*last)->next) {
        const uint64_t start = strtoull(line, &rest, 16), end = strtoull(rest + 1, &rest, 16);
        rest[strcspn(rest, "\n")] = 0;
        *last = sv_scratch(sizeof **last);
        **last = (struct sv_mapping){
            .start = start,
            .end = end,
            .offset = strtoull(rest + strlen(" rwxp"), NULL, 16),
            .access = (rest[1] == 'r' ? PROT_READ : 0) | (rest[2] == 'w' ? PROT_WRITE : 0) |
                      (rest[3] == 'x' ? PROT_EXEC : 0),
            .is_shared = rest[4] == 's',
            .name = sv_format("%s", rest + strcspn(rest, "/[")),
        };
    }
    (void)fclose(maps);
    return first;
}

bool sv_maps_code(const struct sv_mapping *list, const char *real)
{
    while (list && !((list->access & PROT_EXEC) && strcmp(list->name, real) == 0))
        list = list->next;
    return list != NULL;
}
