/* SPDX-License-Identifier: Apache-2.0 */
/* What the protocols of PostgreSQL and MySQL share: messages with a header of a fixed size,
 * prepared statements, and the choice of a name for a write that has several statements. */
#ifndef MUSTER_SIM_WIRE_SQL_CALLS_H
#define MUSTER_SIM_WIRE_SQL_CALLS_H

#include "config/yaml/memory.h"
#include "sim/redis/server/resp.h"
#include "sim/wire/call_protocol.h"

/* What a message says about its request. A higher rank says more. */
struct sql_clue {
    enum { SQL_NO_CLUE, SQL_MESSAGE_TYPE, SQL_PREPARATION, SQL_BEGINNING, SQL_STATEMENT } rank;
    char name[MUSTER_CALL_SIZE];
    char alias[MUSTER_CALL_SIZE]; /* equals the name unless call_name_statement gives another */
};

/* At the start when zeroed. */
struct sql_stream {
    bool has_begun;
    uint64_t skipped;                /* bytes of the current message that have yet to pass */
    uint8_t head[5], head_size;      /* its header, which may be unfinished */
    struct muster_buffer statements; /* those that are prepared */
    size_t replaced;                 /* how many of them have made way for a newer one */
};

/* Pass over the rest of a message, and collect the next header. False if the data ends first. */
bool sql_take_head(struct sql_stream *s, struct muster_bytes *data, size_t size);
bool sql_is_within_message(const struct sql_stream *s);

struct sql_clue sql_clue_of_statement(struct muster_bytes sql);
struct sql_clue sql_clue_of_type(const char *name);
/* The same, with "PREPARE" before as much as fits. */
struct sql_clue sql_clue_of_preparation(const struct sql_clue *statement);
/* Whether it is more than what drivers do to manage a session or a transaction. */
bool sql_clue_is_work(const struct sql_clue *clue);

/* id: a prepared statement's name or number. An unknown one is "SQL". */
void sql_keep_statement(struct sql_stream *s, struct muster_bytes id, const struct sql_clue *clue);
struct sql_clue sql_find_statement(const struct sql_stream *s, struct muster_bytes id);

/* Name a write after `work`, or after `first` if that has no rank. `first` gives its alias. */
void sql_name_write(struct call_write *w, const struct sql_clue *first,
                    const struct sql_clue *work);
/* Frees what a state owns, whose first member is its struct sql_stream. */
void sql_forget(void *state);

#endif
