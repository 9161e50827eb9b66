/* SPDX-License-Identifier: Apache-2.0 */
/* See covered_scripts.h. */
#include "sim/supervisor/code/covered_scripts.h"

#include "sim/supervisor/code/covered_code.h"
#include "sim/supervisor/fs/mounts.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#define REPORT_BYTES_MAX (64 << 20)
#define SEEN_SLOTS       (1 << 20)
#define PROBES           16

/* Every process reports the same items. A race or a full table only repeats one. */
static bool is_new(uint64_t hash)
{
    static uint64_t *seen;
    if (!seen)
        seen = sv_coverage_share("seen", SEEN_SLOTS * sizeof *seen);
    for (unsigned i = 0; i < PROBES; i++) {
        uint64_t *slot = &seen[(hash + i) % SEEN_SLOTS];
        if (*slot == hash)
            return false;
        if (*slot == 0) {
            *slot = hash;
            break;
        }
    }
    return true;
}

static void append_record(const char *source, const struct sv_bytes *items)
{
    const char *path = sv_coverage_path(MUSTER_SUPERVISOR_SCRIPT_LCOV);
    const char *record = sv_format("TN:%s\nSF:%s\n%.*send_of_record\n",
                                   sv_coverage_phase() == REACHED_AFTER_FAULT ? "after_fault" : "",
                                   source, (int)items->size, items->at);
    const int fd =
        (int)sv_require(open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600), path);
    const ssize_t written = write(fd, record, strlen(record));
    close(fd);
    sv_require(written, path);
}

/* A file that the node has made keeps the name that it has there. */
static const char *host_path(const struct sv_node *n, const char *path)
{
    const struct sv_mount *m = n->has_private_root && path[0] == '/' ? sv_mount_of(n, path) : NULL;
    return m && m->source && !sv_below(m->source, sv.directory) ? sv_source_path(m, path) : path;
}

void sv_cover_items(const struct sv_node *n, const char *path, char *rest)
{
    const char *source = host_path(n, path);
    const uint64_t seed = sv_hash(sv_coverage_phase(), source, strlen(source));
    struct sv_bytes items = {0};
    for (char *item; (item = strsep(&rest, "\n"));) {
        if (!is_new(sv_hash(seed, item, strlen(item))))
            continue;
        for (const char *line; (line = strsep(&item, "\t"));) {
            sv_bytes_add(&items, line, strlen(line));
            sv_bytes_add(&items, "\n", 1);
        }
    }
    if (items.size)
        append_record(source, &items);
    sv_free(items.at);
}

bool sv_take_script_coverage(struct sv_thread *t)
{
    const size_t size = t->arg[2];
    if (t->call.number != SYS_write || t->arg[0] != MUSTER_SUPERVISOR_SCRIPT_FD ||
        !sv_coverage_phase() || size > REPORT_BYTES_MAX)
        return false;
    char *rest = sv_scratch(size + 1);
    rest[sv_try_peek(t, t->arg[1], rest, size)] = 0;
    const char *path = strsep(&rest, "\n");
    sv_cover_items(t->node, path, rest);
    sv_answer(t, (long)size);
    return true;
}
