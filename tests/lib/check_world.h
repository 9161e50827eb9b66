/* SPDX-License-Identifier: Apache-2.0 */
/* A world that knows only what a test tells it, with one property in it. A program that uses it
 * links check_world.c instead of the real world. */
#ifndef MUSTER_TESTS_LIB_CHECK_WORLD_H
#define MUSTER_TESTS_LIB_CHECK_WORLD_H

#include "sim/hosts.h"
#include "sim/musterd/check/check.h"
#include "sim/musterd/check/parsed_records.h"
#include "sim/scenario.h"
#include "sim/world.h"
#include "sim/world/observe/ask_property.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

#define S(seconds) ((muster_time)(seconds)*MUSTER_SECOND)
#define MEMBERS    3

struct muster_world {
    struct muster_process process;
    struct muster_host host;
    struct muster_config config;
    struct muster_scenario scenario;
    muster_time now, calm;
    muster_dur round_trip;
    int64_t clock_offset[MEMBERS];
    bool down[MEMBERS], overrun[MEMBERS], cut_off[MEMBERS];
    enum muster_scenario_electorate electorate[MEMBERS];
    const char *leader_record, *lock; /* in the store; null: not there */
    muster_dur left;                  /* how long they live on */
    const struct muster_property *property;
    struct muster_observed observed[MEMBERS];
    struct muster_parsers parsers[MEMBERS];
    uint64_t memory[24576];
    uint64_t judged, violated;
    char text[256];
};

static struct muster_world world;

/* Begin anew, when the config or the scenario is another by now. */
static inline void reset_property(void)
{
    const struct muster_property *p = world.property;
    memset(world.memory, 0, sizeof world.memory);
    for (uint32_t i = 0; i < MEMBERS; i++)
        muster_observed_init(&world.observed[i]);
    assert_true(muster_property_size(p, &world) <= sizeof world.memory);
    if (p->init)
        p->init(world.memory, &world);
}

static inline void open_world(const struct muster_property *property)
{
    memset(&world, 0, sizeof world);
    world.host.capabilities = MUSTER_HOST_SIMULATED;
    world.process.name = "muster";
    world.scenario.process = &world.process;
    world.scenario.configs[world.scenario.config_count++] = &world.config;
    world.scenario.members = world.scenario.voters = MEMBERS;
    world.scenario.place[0] = (struct muster_place){.count = MEMBERS, .voters = MEMBERS};
    world.property = property;
    world.config = (struct muster_config){.lease_ttl = S(15),
                                          .renew_every = S(3),
                                          .renew_deadline = S(10),
                                          .request_timeout = S(1),
                                          .poll_every = S(1),
                                          .heartbeat_every = S(5),
                                          .max_clock_drift_ppm = 500,
                                          .quorum_threshold_ppm = 500000};
    struct muster_recovery_config *r = &world.config.recovery;
    *r = (struct muster_recovery_config){.enabled = true,
                                         .poll_interval = S(30),
                                         .circuit_open_duration = S(300),
                                         .retry_failures_1h = 50,
                                         .failed_components = 2,
                                         .min_anomaly_accuracy_ppm = 800000,
                                         .action_count = 3};
    static const char *const names[] = {"circuit_restart", "cache_purge", "safe_mode"};
    for (uint32_t i = 0; i < r->action_count; i++) {
        r->action[i] = (struct muster_action_config){.enabled = true,
                                                     .cooldown = S(300),
                                                     .timeout = S(60),
                                                     .max_retries = 1};
        snprintf(r->action[i].name, sizeof r->action[i].name, "%s", names[i]);
    }
    r->action[MUSTER_ACTION_SAFE_MODE].scope = MUSTER_SCOPE_CLUSTER;
    reset_property();
}

/* Show a record, if the property has asked for its kind. */
static inline void take_record(const struct muster_record *r)
{
    if (r->process != MUSTER_NOBODY)
        muster_observe(&world.observed[r->process], &world, r);
    if (muster_property_wants(world.property, r->kind))
        muster_property_ask(world.property, &world, r);
}

/* The same, at the time of the record. */
static inline void show(struct muster_record r)
{
    assert_true(r.time >= world.now);
    world.now = r.time;
    take_record(&r);
}

#define SEE(t, p, k, ...)                                                                          \
    show((struct muster_record){.time = (t), .process = (p), .kind = (k), .arg = {__VA_ARGS__}})
#define ELECTED(t, p, epoch, attempt, until) SEE(t, p, NOTE(LEADER_ELECTED), epoch, attempt, until)
#define STARTED(t, p, intent, action, subject)                                                     \
    SEE(t, p, NOTE(ACTION_STARTED), intent, 0, action, subject)
#define ENDED(t, p, intent, result, action) SEE(t, p, NOTE(ACTION_ENDED), intent, 0, result, action)

static inline void show_data(muster_time t, uint16_t p, uint16_t kind, uint64_t file, uint64_t size,
                             struct muster_bytes data)
{
    show((struct muster_record){
        .time = t, .process = p, .kind = kind, .arg = {file, size}, .data = data});
}

static inline void finish(muster_time t)
{
    world.now = t;
    if (world.property->end)
        world.property->end(world.memory, &world);
}

/* It was put to the test and has held so far. */
static inline void holds(void)
{
    if (world.violated)
        fail_msg("%s: %s", world.property->name, world.text);
    assert_true(world.judged > 0);
}

static inline void says_nothing(void)
{
    assert_int_equal(world.violated, 0);
    assert_int_equal(world.judged, 0);
}

static inline void fires(const char *text)
{
    assert_int_equal(world.violated, 1);
    assert_true(world.judged > 0);
    assert_string_equal(world.text, text);
}

#endif
