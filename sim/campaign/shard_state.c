/* SPDX-License-Identifier: Apache-2.0 */
/* See shard_state.h. */
#include "sim/campaign/shard_state.h"

#include "config/yaml/path_beside.h"
#include "core/base/text.h"
#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"

#include <dirent.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <string.h>

#define FIELDS (sizeof fields / sizeof *fields)
#define ROW(name, most) {#name " ", offsetof(struct muster_shard_state, name), most}

static const struct {
    const char *label;
    size_t offset;
    uint64_t most;
} fields[] = {
    ROW(finding_files, INT64_MAX), /* optional, so it is first: a cut file must be invalid */
    ROW(shard, MUSTER_SHARDS_MAX), ROW(shards, MUSTER_SHARDS_MAX),
    ROW(scenarios, UINT64_MAX),    ROW(next, INT64_MAX),
    ROW(runs, INT64_MAX),          ROW(failed, INT64_MAX),
    ROW(simulated_ns, UINT64_MAX), ROW(spent_runs, INT64_MAX),
    ROW(spent_ns, INT64_MAX),      ROW(spent_cpu_ns, INT64_MAX),
    ROW(finding_code, UINT8_MAX),  ROW(finished, 1),
    ROW(exit_code, UINT8_MAX),     ROW(limits, UINT64_MAX),
};

/* Returns a bit for the field that the line sets, or 0. */
static uint32_t parse_line(const char *line, size_t size, struct muster_shard_state *s)
{
    for (uint32_t i = 0; i < FIELDS; i++) {
        const size_t label = strlen(fields[i].label);
        uint64_t value;
        if (size <= label || memcmp(line, fields[i].label, label) != 0)
            continue;
        const struct muster_bytes number = {(const uint8_t *)line + label,
                                            size - label - (line[size - 1] == '\r')};
        if (muster_text_parse_u64(number, &value) != 0 || value > fields[i].most)
            return 0;
        memcpy((char *)s + fields[i].offset, &value, sizeof value);
        return 1U << i;
    }
    return 0;
}

bool muster_shard_state_parse(const char *text, size_t size, struct muster_shard_state *ret)
{
    uint32_t seen = 1;
    *ret = (struct muster_shard_state){0};
    for (size_t start = 0, end = 0; end < size; end++) {
        if (text[end] != '\n')
            continue;
        seen |= parse_line(text + start, end - start, ret);
        start = end + 1;
    }
    return seen == (1U << FIELDS) - 1 && ret->shard >= 1 && ret->shard <= ret->shards;
}

bool muster_shard_state_read(const char *path, struct muster_shard_state *ret)
{
    struct muster_memory m = {0};
    const char *text = muster_tool_read(fopen(path, "re"), &m);
    const bool is_valid = text && muster_shard_state_parse(text, strlen(text), ret);
    muster_memory_free(&m);
    return is_valid;
}

bool muster_shard_state_beside(const char *finding, struct muster_shard_state *ret)
{
    struct muster_memory m = {0};
    struct muster_shard_state s;
    const char *parent = muster_path_beside(&m, finding, "");
    const size_t size = strlen(parent), own = strlen("/unshrunk/");
    if (size >= own && strcmp(parent + size - own, "/unshrunk/") == 0)
        finding = muster_path_beside(&m, finding, "../");
    DIR *directory = opendir(muster_path_beside(&m, finding, "."));
    *ret = (struct muster_shard_state){0};
    for (const struct dirent *entry; directory && (entry = readdir(directory));)
        if (fnmatch(MUSTER_SHARD_STATE_PATTERN, entry->d_name, 0) == 0 &&
            muster_shard_state_read(muster_path_beside(&m, finding, entry->d_name), &s) &&
            s.finding_code >= ret->finding_code)
            *ret = s;
    if (directory)
        closedir(directory);
    muster_memory_free(&m);
    return ret->shard > 0;
}

void muster_shard_state_path(const char *directory, const struct muster_shard_state *s,
                             char path[static PATH_MAX])
{
    snprintf(path, PATH_MAX, "%s/shard-%" PRIu64 "-of-%" PRIu64 ".txt", directory, s->shard,
             s->shards);
}

bool muster_shard_state_commit(FILE *out, const char *path, const struct muster_shard_state *s)
{
    for (uint32_t i = 0; out && i < FIELDS; i++) {
        uint64_t value;
        memcpy(&value, (const char *)s + fields[i].offset, sizeof value);
        fprintf(out, "%s%" PRIu64 "\n", fields[i].label, value);
    }
    return muster_atomic_commit(out, path, false);
}
