/* SPDX-License-Identifier: Apache-2.0 */
/* A world (check_world.h) with the enhanced orchestrator, and what it is told and does. For one
 * program file each. */
#ifndef MUSTER_TESTS_LIB_CHECK_ENHANCED_H
#define MUSTER_TESTS_LIB_CHECK_ENHANCED_H

#include "core/flat.h"
#include "sim/musterd/check/orders.h"
#include "tests/lib/check_world.h"

enum { PURGE = 1, SAFE_MODE = 2, ENTER = 3, LAUNCH = 0 };

static struct muster_enhanced_config enhanced;

static inline void open_enhanced(const struct muster_property *property)
{
    open_world(property);
    world.scenario.assumptions = UINT32_MAX;
    struct muster_recovery_config *r = &world.config.recovery;
    r->action_count = 0;
    static const char *const names[] = {"circuit_restart", "cache_purge", "safe_mode",
                                        "enter_safe_mode"};
    for (uint32_t i = 0; i < 4; i++)
        snprintf(r->action[r->action_count++].name, MUSTER_NAME_MAX + 1, "%s", names[i]);
    muster_enhanced_config_defaults(&enhanced, r);
    world.config.enhanced = &enhanced;
    reset_property();
}

static inline void told(uint64_t verb, const char *text)
{
    struct muster_record r = {.time = world.now, .kind = INPUT(COMMAND)};
    r.arg[0] = verb;
    r.data = muster_text_bytes(text);
    take_record(&r);
}

static inline void hand_out(uint64_t intent, uint64_t attempt, uint64_t epoch, const char *action)
{
    uint8_t room[64];
    struct muster_flat_writer f = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&f, 1);
    muster_flat_text(&f, MUSTER_FLAT_BULK, action);
    struct muster_record r = {.time = world.now, .kind = EFFECT(ACTION), .tag = intent};
    r.arg[0] = epoch;
    r.arg[1] = attempt;
    r.data = muster_flat_written(&f);
    take_record(&r);
}

static inline void handed_out(uint64_t intent, const char *action)
{
    hand_out(intent, 1, 0, action);
}

static inline void came_back(uint64_t intent, enum muster_result result)
{
    struct muster_record r = {.time = world.now, .kind = INPUT(ACTION), .tag = intent};
    r.arg[0] = result;
    r.arg[1] = 1;
    take_record(&r);
}

static inline void said(muster_time t, uint16_t kind, uint64_t a, uint64_t b, uint64_t c,
                        const char *text)
{
    struct muster_record r = {.time = t, .kind = kind, .arg = {a, b, c}};
    r.data = muster_text_bytes(text);
    show(r);
}

#endif
