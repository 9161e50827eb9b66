/* SPDX-License-Identifier: Apache-2.0 */
/* See shard_checks.h. A line is a label, three numbers and a text. */
#include "sim/campaign/shard_checks.h"

#include "core/base/crc32c.h"
#include "sim/secrets/redaction.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum scenario_flag { COULD_FAIL = 1, HAD_EFFECT = 2, HAS_LEADER = 4, HAS_TOKEN = 8 };
enum property_flag { EXERCISED = 1, MISSED = 2 };

struct line {
    uint64_t key, number, flags;
    char text[sizeof((struct muster_check_tally *)0)->reason[0]];
};

static uint32_t key_of(const struct muster_scenario *s, uint32_t position)
{
    const uint32_t shape[] = {position, s->entry_count, s->expect_count};
    uint32_t hash = muster_crc32c(muster_crc32c(0, shape, sizeof shape), s->name, strlen(s->name));
    for (uint32_t i = 0; i < s->property_count; i++) {
        const char *name = s->properties[i].property->name;
        hash = muster_crc32c(hash, name, strlen(name) + 1);
    }
    return hash;
}

/* ---- writing ---- */

static void write_line(FILE *out, const char *label, uint64_t key, uint64_t number, unsigned flags,
                       const char *text)
{
    fprintf(out, "%s %" PRIu64 " %" PRIu64 " %u%s", label, key, number, flags, text[0] ? " " : "");
    for (; *text; text++)
        (void)fputc((unsigned char)*text < ' ' ? ' ' : *text, out);
    (void)fputc('\n', out);
}

/* A text from a run may have the scenario's secrets. */
static const char *redacted(const struct muster_scenario *s, const char *text, struct line *space)
{
    (void)snprintf(space->text, sizeof space->text, "%s", text);
    muster_redact_text(s->redaction, space->text);
    return space->text;
}

void muster_shard_checks_write(FILE *out, const struct muster_shard_checks *c, uint32_t position)
{
    const struct muster_check_tally *t = c->tally;
    const struct muster_scenario *s = t->scenario;
    struct line space;
    write_line(out, "checks", key_of(s, position), c->runs,
               (c->could_fail ? COULD_FAIL : 0) | (c->had_effect ? HAD_EFFECT : 0) |
                   (t->has_leader ? HAS_LEADER : 0) | (t->has_token ? HAS_TOKEN : 0),
               s->name);
    write_line(out, "gaps", 0, t->goals.overflowed, t->waivers, "");
    if (t->most_operations > 0)
        write_line(out, "operations", t->fewest_operations - 1, t->most_operations - 1, 0, "");
    for (uint32_t i = 0; i < s->property_count; i++)
        write_line(out, "property", i, c->checked[i],
                   (muster_exercised_has(t->exercised, i) ? EXERCISED : 0) |
                       (muster_exercised_has(t->missed, i) ? MISSED : 0),
                   redacted(s, t->reason[i], &space));
    for (uint32_t i = 0; i < s->entry_count + s->expect_count; i++)
        write_line(out, "entry", i, 0, t->deeds[i], "");
    for (uint32_t i = 0; i < MUSTER_GOALS_MAX && t->goals.at[i].hash; i++) {
        const struct muster_goal *g = &t->goals.at[i];
        write_line(out, "goal", g->hash, g->kind, g->reached, redacted(s, g->text, &space));
    }
}

/* ---- reading ---- */

static bool parse(const char *at, const char *label, struct line *ret)
{
    uint64_t *const numbers[] = {&ret->key, &ret->number, &ret->flags};
    if (strncmp(at, label, strlen(label)) != 0)
        return false;
    at += strlen(label);
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        char *end;
        if (at[0] != ' ' || at[1] < '0' || at[1] > '9')
            return false;
        *numbers[i] = strtoull(at, &end, 10);
        at = end;
    }
    at += *at == ' ';
    (void)snprintf(ret->text, sizeof ret->text, "%.*s", (int)strcspn(at, "\r\n"), at);
    return true;
}

static void add_scenario(struct muster_shard_checks *c, const struct line *l)
{
    c->sources++;
    c->runs += l->number;
    c->could_fail |= (l->flags & COULD_FAIL) != 0;
    c->had_effect |= (l->flags & HAD_EFFECT) != 0;
    if (l->flags & HAS_LEADER)
        c->tally->has_leader = true;
    if (l->flags & HAS_TOKEN)
        c->tally->has_token = true;
}

static void add_property(struct muster_shard_checks *c, const struct line *l)
{
    const uint64_t bit = UINT64_C(1) << l->key % 64;
    c->checked[l->key] += l->number;
    if (l->flags & EXERCISED)
        c->tally->exercised[l->key / 64] |= bit;
    if (l->flags & MISSED)
        c->tally->missed[l->key / 64] |= bit;
    if (!c->tally->reason[l->key][0])
        memcpy(c->tally->reason[l->key], l->text, strlen(l->text) + 1);
}

static void add_line(struct muster_shard_checks *c, const char *at)
{
    struct muster_check_tally *t = c->tally;
    const struct muster_scenario *s = t->scenario;
    struct line l;
    if (parse(at, "checks", &l)) {
        add_scenario(c, &l);
    } else if (parse(at, "gaps", &l)) {
        t->goals.overflowed |= l.number != 0;
        t->waivers |= l.flags;
    } else if (parse(at, "operations", &l) && l.key <= l.number && l.number < UINT32_MAX) {
        muster_check_tally_add_operations(t, (uint32_t)l.key);
        muster_check_tally_add_operations(t, (uint32_t)l.number);
    } else if (parse(at, "property", &l) && l.key < s->property_count) {
        add_property(c, &l);
    } else if (parse(at, "entry", &l) && l.key < s->entry_count + s->expect_count) {
        t->deeds[l.key] |= (uint8_t)l.flags;
    } else if (parse(at, "goal", &l) && l.key != 0) {
        struct muster_goal g = {.hash = l.key, .kind = (uint8_t)l.number, .reached = l.flags != 0};
        memcpy(g.text, l.text, strnlen(l.text, sizeof g.text - 1));
        muster_goals_add_one(&t->goals, &g);
    }
}

void muster_shard_checks_add(struct muster_shard_checks *c, uint32_t position, const char *text)
{
    const uint32_t key = key_of(c->tally->scenario, position);
    bool is_ours = false;
    for (const char *end; (end = strchr(text, '\n')); text = end + 1) {
        struct line l;
        if (parse(text, "checks", &l))
            is_ours = l.key == key;
        if (is_ours)
            add_line(c, text);
    }
}
