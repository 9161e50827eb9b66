/* SPDX-License-Identifier: Apache-2.0 */
/* A voter's file, made by hand. */
#ifndef MUSTER_TESTS_LIB_VOTER_STATE_FILE_H
#define MUSTER_TESTS_LIB_VOTER_STATE_FILE_H

#include "core/lease/voter_state.h"

#define VOTER_STATE_FILE_SIZE (2 * MUSTER_VOTER_STATE_PLACE)

/* Put a state where its version goes: odd ones into the second place. */
static inline void put_voter_state(uint8_t *file, uint64_t sequence,
                                   const struct muster_voter_state *s)
{
    uint8_t record[MUSTER_VOTER_STATE_SIZE];
    muster_voter_state_encode(s, record);
    muster_durable_encode(sequence, (struct muster_bytes){record, MUSTER_VOTER_STATE_SHORT},
                          file + (sequence & 1) * MUSTER_VOTER_STATE_PLACE);
}

/* Of the newest state in it; 0: there is none. */
static inline uint64_t voter_state_version(const uint8_t *file, size_t size)
{
    struct muster_durable_view v;
    muster_durable_parse(&v, (struct muster_bytes){file, size}, MUSTER_VOTER_STATE_PLACE);
    return v.sequence[0];
}

#endif
