/* SPDX-License-Identifier: Apache-2.0 */
/* See reached_lines.h. */
#include "sim/coverage/reached_lines.h"

#include "core/base/text.h"

#include <assert.h>
#include <string.h>

/* The upper half of an id is a hash of the binary, so lines of one binary rarely collide. */
static uint32_t key_of(uint64_t id)
{
    return (uint32_t)((id + (id >> 32 << 12)) % MUSTER_LINE_KEYS);
}

static bool has(const struct muster_line_set *set, uint32_t key)
{
    return set->keys[key / 64] >> key % 64 & 1;
}

bool muster_lines_wants(const struct muster_line_watch *x, uint64_t id)
{
    return !has(x->usual, key_of(id));
}

/* A compiler records any bytes as a file's name, and a scenario takes only text. */
static bool is_printable(const char *name)
{
    while (*name >= ' ' && *name <= '~')
        name++;
    return *name == 0;
}

void muster_lines_add(struct muster_line_watch *x, uint64_t id, const char *path, uint32_t line,
                      uint32_t node, muster_time now)
{
    struct muster_reached_lines *all = x->result;
    struct muster_reached_line reached = {.at = now, .key = key_of(id), .node = node};
    assert(line > 0 && node < MUSTER_MEMBERS_MAX);
    muster_member_set_add(&all->set.nodes, node);
    if (has(&all->set, reached.key))
        return;
    all->set.keys[reached.key / 64] |= UINT64_C(1) << reached.key % 64;
    const char *slash = strrchr(path, '/'), *file = slash ? slash + 1 : path;
    struct muster_text name = muster_text_in(reached.name, sizeof reached.name);
    muster_text_add(&name, file);
    muster_text_add_number(&name, ":", line);
    if (now < x->until && all->count < MUSTER_LINES_PER_RUN && file[0] && is_printable(file) &&
        !muster_text_is_cut(&name))
        all->at[all->count++] = reached;
}
