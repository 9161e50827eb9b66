/* SPDX-License-Identifier: Apache-2.0 */
/* Shrinking where members are restarted with another config: it is left only where it takes one.
 * The failures are made by properties of our own. */
#include "tests/lib/shrink_fixture.h"

/* It takes a member with a long lease; or one whose lease is longer than that of others. */
static void see_lease(struct muster_world *w, const struct muster_record *r, muster_dur most)
{
    const struct muster_config *c = muster_world_config_of(w, r->process);
    muster_judged(w);
    if (c->lease_ttl > most)
        muster_violated(w, "%s has a long lease", muster_world_name(w, r->process));
}

static void see_long(void *self, struct muster_world *w, const struct muster_record *r)
{
    see_lease(w, r, 20 * MUSTER_SECOND);
}

static void see_longer(void *self, struct muster_world *w, const struct muster_record *r)
{
    const struct muster_config *first = muster_world_config(w);
    see_lease(w, r, first->lease_ttl);
}

static const uint16_t start_kinds[] = {MUSTER_EVENT_INPUT + MUSTER_IN_START, 0};
static const struct muster_property none_long = {
    .name = "none_long",
    .rule = "no lease is long",
    .class = MUSTER_SAFETY,
    .traits = MUSTER_HOLDS_IN_ANY_CLUSTER,
    .kinds = start_kinds,
    .see = see_long,
};
static const struct muster_property none_longer = {
    .name = "none_longer",
    .rule = "all leases are as long as the first",
    .class = MUSTER_SAFETY,
    .traits = MUSTER_HOLDS_IN_ANY_CLUSTER,
    .kinds = start_kinds,
    .see = see_longer,
};

static void see_pause(void *self, struct muster_world *w, const struct muster_record *r)
{
    muster_judged(w);
    muster_violated(w, "%s stands still", muster_world_name(w, r->process));
}

static const uint16_t pause_kinds[] = {MUSTER_EVENT_PAUSE, 0};
static const struct muster_property none_paused = {
    .name = "none_paused",
    .rule = "nobody stands still",
    .class = MUSTER_SAFETY,
    .traits = MUSTER_HOLDS_IN_ANY_CLUSTER,
    .kinds = pause_kinds,
    .see = see_pause,
};
static const struct muster_property *const shrink_properties[8] = {
    &none_long, &none_longer, &none_paused, NULL};

#define CHANGED                                                                                    \
    HEAD "cluster: {nodes: 3, configs: {longer: {lease_ttl: 30s, poll_interval: 9s}}}\n"           \
         "timeline: [{at: 30s, crash: n1}, {at: 40s, restart: n1, config: longer},"                \
         " {at: 50s, pause: n2}]\n"

TEST(another_config_is_kept_where_it_takes_one)
{
    struct fixture f;
    shrink(&f, CHANGED "always: [none_paused]\n");
    assert_has_not(&f, "config");
    assert_fails_as(&f, "none_paused");
    done(&f);
    shrink(&f, CHANGED "always: [none_long]\n"); /* all may have it */
    assert_has(&f, "config: {lease_ttl: 30s}");
    assert_has_not(&f, "configs");
    assert_has_not(&f, "timeline");
    assert_fails_as(&f, "none_long");
    done(&f);
    shrink(&f, CHANGED "always: [none_longer]\n");
    assert_has(&f, "configs: {longer: {lease_ttl: 30s}}");
    assert_has(&f, "restart: n1, config: longer}");
    assert_fails_as(&f, "none_longer");
    done(&f);
}
