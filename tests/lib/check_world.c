/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces the functions of the world that properties call: see check_world.h. */
#include "sim/system.h"
#include "tests/lib/check_world.h"

const struct muster_property *muster_world_judging(const struct muster_world *w)
{
    return w->property;
}

void *muster_world_memory(const struct muster_world *w)
{
    return (void *)(uintptr_t)w->memory;
}

const struct muster_observed *muster_world_observed(const struct muster_world *w, uint32_t process)
{
    return &w->observed[process];
}

const struct muster_host *muster_world_host(const struct muster_world *w)
{
    return &w->host;
}

void *muster_world_allocate(struct muster_world *w, size_t size)
{
    static struct muster_memory memory;
    (void)w;
    return muster_memory_take(&memory, size);
}

void *muster_world_cache(struct muster_world *w, uint32_t process)
{
    return &w->parsers[process];
}

uint32_t muster_world_members(const struct muster_world *w)
{
    return w->scenario.members;
}

uint32_t muster_world_places(const struct muster_world *w)
{
    return MEMBERS;
}

uint32_t muster_world_voters(const struct muster_world *w)
{
    return w->scenario.voters;
}

const struct muster_place *muster_world_place(const struct muster_world *w, uint32_t process)
{
    assert_true(process < w->scenario.members);
    return &w->scenario.place[w->electorate[process]];
}

const char *muster_world_name(const struct muster_world *w, uint32_t process)
{
    static const char *const names[] = {"n1", "n2", "n3"};
    assert_true(process < w->scenario.members);
    return names[process];
}

muster_time muster_world_now(const struct muster_world *w)
{
    return w->now;
}

muster_time muster_world_clock(const struct muster_world *w, uint32_t process)
{
    return w->now + (uint64_t)w->clock_offset[process];
}

bool muster_world_running(const struct muster_world *w, uint32_t process)
{
    return !w->down[process];
}

bool muster_world_bounded(const struct muster_world *w, uint32_t process)
{
    return !w->overrun[process];
}

const void *muster_world_config(const struct muster_world *w)
{
    return &w->config;
}

const void *muster_world_config_of(const struct muster_world *w, uint32_t process)
{
    return &w->config;
}

bool muster_world_follows(const struct muster_world *w, uint32_t instance)
{
    return instance != 0;
}

/* The native record's key ends with ":leader", too. */
bool muster_world_stored(const struct muster_world *w, uint32_t instance, const char *key,
                         struct muster_bytes *ret_value, muster_dur *ret_left)
{
    const char *value = strncmp(key, "astra:", 6) == 0 ? w->lock : w->leader_record;
    assert_int_equal(instance, 0);
    if (!value)
        return false;
    *ret_value = (struct muster_bytes){(const uint8_t *)value, (uint32_t)strlen(value)};
    *ret_left = w->left;
    return true;
}

muster_time muster_world_calm_since(const struct muster_world *w)
{
    return w->calm;
}

muster_dur muster_world_round_trip(const struct muster_world *w, uint32_t process)
{
    assert_true(process < w->scenario.members);
    return w->round_trip;
}

bool muster_world_reaches(const struct muster_world *w, uint32_t process, uint32_t target)
{
    assert_true(process < w->scenario.members && target < w->scenario.target_count);
    return !w->cut_off[process];
}

const struct muster_scenario *muster_world_scenario(const struct muster_world *w)
{
    return &w->scenario;
}

/* This world goes on checking, whatever assumption is broken. */
void muster_world_stop_checking(struct muster_world *w)
{
    (void)w;
}

void muster_judged(struct muster_world *w)
{
    w->judged++;
}

void muster_violated(struct muster_world *w, const char *format, ...)
{
    va_list ap;
    va_start(ap, format);
    int length = vsnprintf(w->text, sizeof w->text, format, ap);
    va_end(ap);
    assert_true(length > 0 && (size_t)length < sizeof w->text);
    w->violated++;
}

void muster_violated_with(struct muster_world *w, const struct muster_evidence *evidence,
                          const char *format, ...)
{
    char text[2 * sizeof w->text];
    va_list ap;
    assert_int_not_equal(evidence->reason, MUSTER_REASON_NONE);
    va_start(ap, format);
    (void)vsnprintf(text, sizeof text, format, ap);
    va_end(ap);
    muster_violated(w, "%s", text);
}

/* No process of this world has hooks. */
const struct muster_system *muster_system_named(const char *process)
{
    static const struct muster_system none;
    (void)process;
    return &none;
}
