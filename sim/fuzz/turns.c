/* SPDX-License-Identifier: Apache-2.0 */
/* The turns of frames: see turns.h. */
#include "sim/fuzz/turns.h"

#include <assert.h>

#define USUAL_EVENTS 5000 /* assumed of a frame that has not run yet */
#define SETUP_EVENTS 500  /* loading a scenario and creating its world cost about as much */
#define RATE_SCALE   (UINT64_C(1) << 32)
#define GOLDEN_RATIO UINT64_C(0x9e3779b97f4a7c15) /* its fraction, in 64 bits */
#define PLACE_BITS   20

void muster_turns_charge(struct muster_turns *frame, uint64_t events)
{
    frame->runs++;
    frame->events += events;
}

/* A number in proportion to the turns of a frame; never 0. */
static uint64_t rate_of(const struct muster_turns *frame)
{
    assert(frame->weight >= 1 && frame->weight <= MUSTER_TURNS_WEIGHT_MAX);
    const uint64_t events = frame->runs > 0 ? frame->events / frame->runs : USUAL_EVENTS;
    return 1 + frame->weight * RATE_SCALE / (SETUP_EVENTS + events);
}

/* The rates lie end to end on a circle. Each turn moves on by the golden ratio of it, the step that
 * leaves the smallest gaps. */
uint32_t muster_turns_choose(const struct muster_turns *frames, uint32_t count, uint64_t turn)
{
    assert(count > 0);
    uint64_t circle = 0;
    for (uint32_t i = 0; i < count; i++)
        circle += rate_of(&frames[i]);
    const uint64_t fraction = turn * GOLDEN_RATIO >> (64 - PLACE_BITS);
    const uint64_t whole = UINT64_C(1) << PLACE_BITS;
    uint64_t place = circle / whole * fraction + circle % whole * fraction / whole;
    uint32_t i = 0;
    while (place >= rate_of(&frames[i]))
        place -= rate_of(&frames[i++]);
    return i;
}
