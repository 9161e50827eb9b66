/* SPDX-License-Identifier: Apache-2.0 */
/* See build_record.h. */
#include "sim/hosts/native/nodes/build_record.h"

#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"
#include "trace/inline_xxhash.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

static uint64_t hash_of_path(const char *path)
{
    char real[PATH_MAX];
    const char *name = realpath(path, real) ? real : path;
    return XXH64(name, strlen(name), 0);
}

static uint64_t hash_of_contents(const char *path)
{
    char block[1 << 15];
    uint64_t hash = 0;
    FILE *in = fopen(path, "re");
    if (!in)
        return 0;
    while (!feof(in) && !ferror(in)) {
        const size_t size = fread(block, 1, sizeof block, in);
        hash = XXH64(block, size, hash);
    }
    (void)fclose(in);
    return hash;
}

static const char *line_of(const char *path, struct muster_memory *m)
{
    return muster_tool_format(m, "%016" PRIx64 " %016" PRIx64 "\n", hash_of_path(path),
                              hash_of_contents(path));
}

static const char *record_path(const char *binary, struct muster_memory *m)
{
    const char *cache = getenv("XDG_CACHE_HOME"), *home = getenv("HOME");
    if (!cache || !cache[0])
        cache = home && home[0] ? muster_tool_format(m, "%s/.cache", home) : NULL;
    if (!cache)
        return NULL;
    return muster_tool_format(m, "%s/muster/builds/%016" PRIx64, cache, hash_of_path(binary));
}

struct build_record build_record_open(const char *binary, struct muster_memory *m)
{
    struct build_record r = {.memory = m, .path = record_path(binary, m)};
    const char *head = line_of(binary, m);
    const char *saved = r.path ? muster_tool_read(fopen(r.path, "re"), m) : NULL;
    const char *text = saved && strncmp(saved, head, strlen(head)) == 0 ? saved : head;
    muster_buffer_append(&r.text, text, strlen(text));
    return r;
}

static bool contains(const struct build_record *r, const char *text, size_t size)
{
    return memmem(r->text.at, r->text.used, text, size) != NULL;
}

void build_record_add(struct build_record *r, const char *source)
{
    const char *line = line_of(source, r->memory);
    if (contains(r, line, strlen(line)))
        return;
    muster_buffer_append(&r->text, line, strlen(line));
    r->has_grown = true;
}

enum source_state build_record_compare(const struct build_record *r, const char *source)
{
    const char *line = line_of(source, r->memory);
    if (contains(r, line, strlen(line)))
        return SOURCE_SAME;
    return contains(r, line, strcspn(line, " ") + 1) ? SOURCE_CHANGED : SOURCE_UNKNOWN;
}

void build_record_close(struct build_record *r)
{
    muster_buffer_append(&r->text, "", 1);
    if (r->path && r->has_grown)
        (void)muster_atomic_write(r->path, (const char *)r->text.at);
    free(r->text.at);
}
