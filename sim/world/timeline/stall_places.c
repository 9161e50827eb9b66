/* SPDX-License-Identifier: Apache-2.0 */
/* See stall_places.h. The sample is uniform over places, not over time, so that a rare path counts
 * as much as a hot one. */
#include "sim/world/timeline/stall_places.h"

#include "core/base/text.h"
#include "sim/world/named_random.h"

#include <assert.h>
#include <string.h>

#define PLACES_MAX       4096 /* that `random` samples in one executable or library */
#define DENSITY_HALVINGS 6
#define DELAY_HALVINGS   7
#define STALLS_MAX       200 /* each becomes an entry when a failure is shrunk */
#define OFFERS_TAKEN     32  /* later ones are thinned out, so that a long run has stalls left */
#define REFILL_DIVISOR   10

/* ---- names ---- */

/* Cut "SEPARATOR DIGITS" off the end. */
static bool cut_number(struct muster_bytes *text, uint8_t separator, uint32_t *number)
{
    size_t at = text->size;
    uint64_t value;
    while (at > 0 && text->at[at - 1] >= '0' && text->at[at - 1] <= '9')
        at--;
    if (at < 2 || text->at[at - 1] != separator ||
        muster_text_parse_u64((struct muster_bytes){text->at + at, text->size - at}, &value) != 0 ||
        value > UINT32_MAX)
        return false;
    *number = (uint32_t)value;
    text->size = at - 1;
    return true;
}

static bool parse_function(struct muster_bytes text, struct muster_stall_name *name)
{
    name->ordinal = 0;
    name->function = text;
    (void)cut_number(&name->function, '.', &name->ordinal);
    return cut_number(&name->function, '+', &name->line_rank);
}

bool muster_stall_name_parse(const char *text, struct muster_stall_name *name)
{
    const struct muster_bytes all = muster_text_bytes(text);
    *name = (struct muster_stall_name){.file = all};
    if (cut_number(&name->file, ':', &name->line))
        return name->line > 0;
    name->file.size = 0;
    if (all.size == 0 || text[all.size - 1] != ')')
        return parse_function(all, name);
    for (const char *open = strstr(text, " ("); open; open = strstr(open + 1, " (")) {
        const size_t size = (size_t)(open - text);
        name->file = (struct muster_bytes){all.at + size + 2, all.size - size - strlen(" ()")};
        if (parse_function((struct muster_bytes){all.at, size}, name))
            return cut_number(&name->file, ':', &name->line);
    }
    return false;
}

/* ---- samples ---- */

struct muster_stall_sample muster_stall_sample_of(const struct muster_entry *e, uint64_t run_seed,
                                                  uint32_t node)
{
    assert(e->verb == MUSTER_DO_STALL && e->stall.places > 0);
    const uint64_t seed = e->stall.draw == MUSTER_ANY ? run_seed + e->at : e->stall.draw;
    struct muster_random r = muster_random_named(seed, "stalls", node);
    struct muster_stall_sample s = {
        .places = e->stall.places, .longest = e->stall.by, .budget = 2 * e->stall.by};
    s.seed = muster_random_next(&r);
    if (s.places == MUSTER_ANY) {
        s.halvings = (uint32_t)muster_random_below(&r, DENSITY_HALVINGS);
        s.skips_dependencies = muster_random_below(&r, 2) == 0;
        s.repeats = muster_random_below(&r, 3) == 0;
    }
    return s;
}

struct muster_stall_passes muster_stall_sample_passes(const struct muster_stall_sample *s,
                                                      uint64_t id, uint32_t count)
{
    struct muster_random r = muster_random_named(s->seed, "", id);
    const uint32_t most = count < PLACES_MAX ? count : PLACES_MAX;
    const uint32_t wanted = s->places == MUSTER_ANY ? 1 + (most >> s->halvings) : s->places;
    assert(count > 0);
    if (muster_random_below(&r, count) >= wanted)
        return (struct muster_stall_passes){0};
    if (s->repeats) /* for races in which all threads of a kind must be late */
        return (struct muster_stall_passes){1, OFFERS_TAKEN};
    /* Each pass costs a trap, so late ones are rare. */
    uint32_t pass = 1;
    while (pass < 512 && muster_random_below(&r, 10) < (pass == 1 ? 4 : 6))
        pass *= 2;
    pass += (uint32_t)muster_random_below(&r, pass);
    return (struct muster_stall_passes){pass, pass};
}

muster_dur muster_stall_sample_delay(struct muster_stall_sample *s, muster_time now)
{
    struct muster_random r = muster_random_named(s->seed, "delay", ++s->offers);
    if (s->stalls == STALLS_MAX || muster_random_below(&r, s->offers) >= OFFERS_TAKEN)
        return 0;
    s->stalls++;
    if (s->longest == 0)
        return MUSTER_NEVER;
    s->budget += muster_time_since(now, s->stalled_until) / REFILL_DIVISOR;
    s->budget = muster_time_min(s->budget, 2 * s->longest);
    s->stalled_until = muster_time_max(s->stalled_until, now);
    /* Time in which another thread is stalled anyway costs nothing. */
    muster_dur delay = muster_time_min(s->longest, s->budget / 2 + (s->stalled_until - now));
    delay >>= muster_random_below(&r, DELAY_HALVINGS);
    delay -= muster_random_below(&r, delay / 2 + 1);
    delay -= delay % MUSTER_MICROSECOND;
    s->budget -= muster_time_since(now + delay, s->stalled_until);
    s->stalled_until = muster_time_max(s->stalled_until, now + delay);
    return delay;
}
