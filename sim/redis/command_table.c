/* SPDX-License-Identifier: Apache-2.0 */
/* The table of commands, and how one is found. */
#include "sim/redis/call.h"
#include "sim/redis/command_index.h"

#include <assert.h>

enum { /* short names for the rows */
#define X(flag) flag = MUSTER_COMMAND_##flag,
       MUSTER_COMMAND_FLAGS(X)
#undef X
#define X(group) group = MUSTER_GROUP_##group,
           MUSTER_COMMAND_GROUPS(X)
#undef X
};

const struct muster_command muster_commands[] = {
#define X(name, arity, flags, groups, first, last, step, function)                                 \
    {name, sizeof(name) - 1, arity, flags, groups, first, last, step, muster_run_##function},
#include "sim/redis/command_rows.h"
#undef X
};

const uint32_t muster_command_count = sizeof(muster_commands) / sizeof(muster_commands[0]);

/* The first and the last four bytes of a name (two of a shorter one), with its letters in lower
 * case. As index-commands computes it. */
static inline uint64_t word_of(struct muster_bytes name)
{
    const uint8_t *at = name.at, *end = name.at + name.size;
    const uint64_t first = name.size >= 4 ? muster_flat_u32(at) : (uint32_t)(at[0] | at[1] << 8);
    const uint64_t last =
        name.size >= 4 ? muster_flat_u32(end - 4) : (uint32_t)(end[-2] | end[-1] << 8);
    return first | last << 32 | UINT64_C(0x2020202020202020);
}

static inline bool is_spelled(const char *lower, struct muster_bytes name)
{
    for (size_t i = 0; i < name.size; i++)
        if (muster_lower_case(name.at[i]) != (uint8_t)lower[i])
            return false;
    return true;
}

static inline const struct muster_command *find(struct muster_bytes name)
{
    if (name.size < 2)
        return NULL;
    const uint64_t word = word_of(name);
    for (uint64_t i = word * muster_command_factor >> (64 - MUSTER_COMMAND_SLOT_BITS);; i++) {
        const size_t n = muster_command_slots[i % MUSTER_COMMAND_SLOTS];
        if (!n)
            return NULL;
        const struct muster_command *command = &muster_commands[n - 1];
        if (command->name_size == name.size &&
            (muster_command_words[n - 1] == word || is_spelled(command->name, name)))
            return command;
    }
}

/* The container itself if it has no such subcommand. Not inline: most commands have none, and need
 * no room for the full name. */
__attribute__((noinline)) static const struct muster_command *find_subcommand(
    const struct muster_command *container, struct muster_bytes name)
{
    uint8_t full[32];
    size_t size = container->name_size;
    if (name.size > sizeof(full) - size - 1 || memchr(name.at, '|', name.size))
        return container;
    memcpy(full, container->name, size);
    full[size] = '|';
    if (name.size)
        memcpy(full + size + 1, name.at, name.size);
    const struct muster_command *sub = find((struct muster_bytes){full, size + 1 + name.size});
    return sub ? sub : container;
}

const struct muster_command *muster_command_find(const struct muster_bytes *argv, uint32_t argc)
{
    const struct muster_command *c = find(argv[0]);
    return c && muster_command_is_vague(c, argc) ? find_subcommand(c, argv[1]) : c;
}

/* Of a container without a subcommand; the gates let none pass. */
void muster_run_NONE(struct muster_call *)
{
    assert(false);
}

/* Reads the format of flat.h by hand, because every argument of every command passes here. */
uint32_t muster_argv_split(struct muster_bytes flat, struct muster_bytes *argv, uint32_t most)
{
    if (flat.size < MUSTER_FLAT_HEAD || flat.at[0] != MUSTER_FLAT_ARRAY)
        return 0;
    const uint32_t count = muster_flat_u32(flat.at + 1);
    if (count > most)
        return 0;
    const uint8_t *at = flat.at + MUSTER_FLAT_HEAD, *end = flat.at + flat.size;
    for (uint32_t i = 0; i < count; i++) {
        if (end - at < MUSTER_FLAT_HEAD || at[0] != MUSTER_FLAT_BULK)
            return 0;
        const size_t size = muster_flat_u32(at + 1);
        at += MUSTER_FLAT_HEAD;
        if (size > (size_t)(end - at))
            return 0;
        argv[i] = (struct muster_bytes){at, size};
        at += size;
    }
    return count;
}
