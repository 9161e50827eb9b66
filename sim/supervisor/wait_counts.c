/* SPDX-License-Identifier: Apache-2.0 */
/* See wait_counts.h. */
#include "sim/supervisor/wait_counts.h"

#include <assert.h>

static struct muster_waits waits;

struct muster_waits *muster_supervisor_waits(void)
{
    return &waits;
}

void sv_note_timeout(int node, int64_t length)
{
    assert(node >= 0 && node < MUSTER_WAITS_NODES);
    if (length < (int64_t)MUSTER_OCTAVE_LIMIT(0) / 2)
        return;
    unsigned octave = 0;
    while (octave < MUSTER_OCTAVES && (uint64_t)length >= MUSTER_OCTAVE_LIMIT(octave))
        octave++;
    if (octave < MUSTER_OCTAVES) /* a longer one stands for "never" */
        waits.octaves[node] |= (uint16_t)(1U << octave);
}
