/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the records of the native wire for all properties at once. They see the same texts again
 * and again: the leader record in each poll, a heartbeat in several handlers. A parser keeps its
 * last text, and compares each new one with it, so its answer depends on the new text alone. The
 * parsers are therefore no part of a state's digest. Only for properties. */
#ifndef MUSTER_SIM_WORLD_PARSED_RECORDS_H
#define MUSTER_SIM_WORLD_PARSED_RECORDS_H

#include "core/records/records.h"
#include "sim/system.h"

/* Both begin zeroed. */
struct muster_leader_parser {
    size_t size; /* 0: the last text was no record */
    uint8_t text[MUSTER_RECORD_MAX];
    struct muster_leader_record record;
};
struct muster_member_parser {
    size_t size;      /* 0: the last text was no record */
    size_t tail_size; /* of the fields after the echo */
    struct muster_member_record record;
    uint8_t text[MUSTER_RECORD_MAX];
};

/* The record in a text; null if the text is none. It lives until the parser's next call. */
const struct muster_leader_record *muster_leader_parser_read(struct muster_leader_parser *p,
                                                             struct muster_bytes text);
const struct muster_member_record *muster_member_parser_read(struct muster_member_parser *p,
                                                             struct muster_bytes text);

/* The contents of muster_world_cache. All processes share the leader parser of process 0. */
struct muster_parsers {
    struct muster_leader_parser leader;
    struct muster_member_parser member;
};

static inline struct muster_parsers *muster_world_parsers(struct muster_world *w, uint32_t process)
{
    return muster_world_cache(w, process);
}

#endif
