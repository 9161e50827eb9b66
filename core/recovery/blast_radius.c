/* SPDX-License-Identifier: Apache-2.0 */
/* The blast radius: see blast_radius.h. */
#include "core/recovery/blast_radius.h"

#include "core/member_set.h"

#include <assert.h>
#include <string.h>

#define SHARE_PPM       100000
#define HEALTHY_MIN_PPM 510000
#define ZONES           1

static_assert(MUSTER_MEMBERS_MAX == UINT8_MAX + 1, "each byte is the number of a zone");

void muster_blast_defaults(struct muster_blast_config *cfg)
{
    *cfg = (struct muster_blast_config){.share_ppm = SHARE_PPM,
                                        .healthy_min_ppm = HEALTHY_MIN_PPM,
                                        .zones_max = ZONES};
}

const char *muster_blast_check(const struct muster_blast_config *cfg, uint32_t count)
{
    if (cfg->share_ppm > MUSTER_PPM)
        return "share_ppm";
    if (cfg->healthy_min > count)
        return "healthy_min";
    if (cfg->healthy_min_ppm > MUSTER_PPM)
        return "healthy_min_ppm";
    return cfg->clear_after > MUSTER_INTEGER_MAX ? "clear_after" : NULL;
}

void muster_blast_init(struct muster_blast *b, const struct muster_blast_config *cfg,
                       uint32_t count, const uint8_t *zone)
{
    assert(count > 0 && count <= MUSTER_MEMBERS_MAX);
    assert(!muster_blast_check(cfg, count));
    memset(b, 0, sizeof *b);
    b->cfg = *cfg;
    b->count = count;
    if (zone)
        memcpy(b->zone, zone, count);
}

uint32_t muster_blast_allowed(const struct muster_blast *b)
{
    uint64_t targets = (uint64_t)b->count * b->cfg.share_ppm / MUSTER_PPM;
    return targets > 0 ? (uint32_t)targets : 1;
}

uint32_t muster_blast_needed(const struct muster_blast *b)
{
    uint64_t share = ((uint64_t)b->count * b->cfg.healthy_min_ppm + MUSTER_PPM - 1) / MUSTER_PPM;
    return share > b->cfg.healthy_min ? (uint32_t)share : b->cfg.healthy_min;
}

static bool is_enough(const struct muster_blast *b)
{
    return b->healthy >= muster_blast_needed(b);
}

static bool is_blocked(const struct muster_blast *b)
{
    return b->storm == MUSTER_STORM_ON || b->storm == MUSTER_STORM_OVER;
}

/* The state of the storm after a count: see the table in blast_radius.h. */
static void update_storm(struct muster_blast *b, muster_time now)
{
    bool enough = is_enough(b);
    assert(b->seen);
    switch (b->storm) {
    case MUSTER_STORM_NONE:
        if (!enough)
            b->storm = MUSTER_STORM_ON;
        break;
    case MUSTER_STORM_ON:
        if (enough) {
            b->storm = MUSTER_STORM_OVER;
            b->calm_since = now;
        }
        break;
    case MUSTER_STORM_OVER:
        if (!enough)
            b->storm = MUSTER_STORM_ON;
        else if (b->cfg.clear_after > 0 &&
                 muster_time_since(now, b->calm_since) >= b->cfg.clear_after)
            b->storm = MUSTER_STORM_NONE;
        break;
    case MUSTER_STORM_ACKNOWLEDGED:
        if (enough)
            b->storm = MUSTER_STORM_NONE;
        else if (b->healthy < b->acknowledged)
            b->storm = MUSTER_STORM_ON;
        break;
    }
}

void muster_blast_see(struct muster_blast *b, muster_time now, uint32_t healthy)
{
    const bool fell = healthy < b->healthy || b->storm == MUSTER_STORM_NONE;
    assert(healthy <= b->count);
    if (fell && healthy < muster_blast_needed(b))
        b->fell_at = now;
    if (!is_blocked(b) || healthy < b->fewest)
        b->fewest = healthy;
    b->seen = true;
    b->healthy = healthy;
    update_storm(b, now);
}

bool muster_blast_acknowledge(struct muster_blast *b)
{
    if (!b->seen && b->healthy == 0)
        return false; /* nobody was counted yet: nobody knows what would be acknowledged */
    switch (b->storm) {
    case MUSTER_STORM_ON:
        b->storm = MUSTER_STORM_ACKNOWLEDGED;
        b->acknowledged = b->healthy;
        return true;
    case MUSTER_STORM_OVER:
        b->storm = MUSTER_STORM_NONE;
        return true;
    case MUSTER_STORM_NONE:
    case MUSTER_STORM_ACKNOWLEDGED:
        break;
    }
    return false;
}

void muster_blast_yield(struct muster_blast *b, muster_time now, uint64_t storm,
                        uint64_t acknowledged, muster_time read_at)
{
    const bool is_acknowledged = storm == MUSTER_STORM_ACKNOWLEDGED && acknowledged <= b->count;
    const bool is_newer = (storm == MUSTER_STORM_NONE || is_acknowledged) && b->fell_at <= read_at;
    if (!is_blocked(b) || !(is_newer || (is_acknowledged && acknowledged <= b->fewest)))
        return;
    b->storm = is_acknowledged ? MUSTER_STORM_ACKNOWLEDGED : MUSTER_STORM_NONE;
    b->acknowledged = is_acknowledged ? (uint32_t)acknowledged : b->acknowledged;
    if (b->seen)
        update_storm(b, now);
}

void muster_blast_inherit(struct muster_blast *b, muster_time now, uint64_t storm,
                          uint64_t acknowledged)
{
    if (storm == MUSTER_STORM_NONE || is_blocked(b))
        return;
    if (storm != MUSTER_STORM_ACKNOWLEDGED || acknowledged > b->count) {
        b->storm = MUSTER_STORM_ON;
    } else if (b->storm == MUSTER_STORM_NONE) {
        b->storm = MUSTER_STORM_ACKNOWLEDGED;
        b->acknowledged = (uint32_t)acknowledged;
    } else if (acknowledged > b->acknowledged) {
        b->acknowledged = (uint32_t)acknowledged;
    }
    if (b->seen)
        update_storm(b, now);
}

/* Targets under recovery, and the zones they stand in. */
struct usage {
    uint32_t targets;
    uint32_t zones;
    struct muster_member_set zone_set; /* zones have numbers as members do */
};

static struct usage count_usage(const struct muster_blast *b)
{
    struct usage u = {0};
    for (uint32_t i = 0; i < b->count; i++) {
        if (b->running[i] == 0)
            continue;
        u.targets++;
        u.zones += !muster_member_set_has(u.zone_set, b->zone[i]);
        muster_member_set_add(&u.zone_set, b->zone[i]);
    }
    assert(u.zones <= u.targets);
    return u;
}

static enum muster_blast_rule ask_storm(const struct muster_blast *b)
{
    if (!b->seen)
        return MUSTER_BLAST_UNSEEN;
    switch (b->storm) {
    case MUSTER_STORM_ON:
        return MUSTER_BLAST_STORM;
    case MUSTER_STORM_OVER:
        return MUSTER_BLAST_BLOCKED;
    case MUSTER_STORM_NONE:
    case MUSTER_STORM_ACKNOWLEDGED:
        break;
    }
    return MUSTER_BLAST_FREE;
}

static enum muster_blast_rule ask_room(const struct muster_blast *b, uint32_t target)
{
    struct usage u = count_usage(b);
    if (b->running[target] > 0)
        return MUSTER_BLAST_FREE;
    if (u.targets >= muster_blast_allowed(b))
        return MUSTER_BLAST_SHARE;
    bool new_zone = !muster_member_set_has(u.zone_set, b->zone[target]);
    if (b->cfg.zones_max > 0 && new_zone && u.zones >= b->cfg.zones_max)
        return MUSTER_BLAST_ZONE;
    return MUSTER_BLAST_FREE;
}

struct muster_blast_answer muster_blast_ask(const struct muster_blast *b, muster_time now,
                                            uint32_t target)
{
    assert(target < b->count);
    struct muster_blast_answer answer = {.rule = ask_storm(b)};
    if (answer.rule == MUSTER_BLAST_FREE) {
        answer.rule = ask_room(b, target);
    } else if (answer.rule == MUSTER_BLAST_BLOCKED && b->cfg.clear_after > 0) {
        muster_time until = muster_time_add(b->calm_since, b->cfg.clear_after);
        answer.until = until > now ? until : 0;
    }
    return answer;
}

void muster_blast_begin(struct muster_blast *b, uint32_t target)
{
    assert(target < b->count);
    assert(b->running[target] < UINT32_MAX);
    b->running[target]++;
}

void muster_blast_end(struct muster_blast *b, uint32_t target)
{
    assert(target < b->count);
    assert(b->running[target] > 0);
    b->running[target]--;
}
