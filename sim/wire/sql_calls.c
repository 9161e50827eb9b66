/* SPDX-License-Identifier: Apache-2.0 */
/* See sql_calls.h. */
#include "sim/wire/sql_calls.h"

#include "sim/fuzz/matrix/call_effects.h"
#include "trace/inline_xxhash.h"

#include <stdlib.h>

#define STATEMENTS_MAX 1024

bool sql_take_head(struct sql_stream *s, struct muster_bytes *data, size_t size)
{
    s->skipped -= call_take(data, s->skipped).size;
    const struct muster_bytes part = call_take(data, size - s->head_size);
    memcpy(s->head + s->head_size, part.at, part.size);
    s->head_size = (uint8_t)((s->head_size + part.size) % size);
    return part.size > 0 && s->head_size == 0;
}

bool sql_is_within_message(const struct sql_stream *s)
{
    return s->skipped > 0 || s->head_size > 0;
}

void sql_forget(void *state)
{
    free(((struct sql_stream *)state)->statements.at);
}

/* ---- names ---- */

struct sql_clue sql_clue_of_statement(struct muster_bytes sql)
{
    struct sql_clue clue = {SQL_STATEMENT};
    struct muster_text name = muster_text_in(clue.name, sizeof clue.name);
    struct muster_text alias = muster_text_in(clue.alias, sizeof clue.alias);
    call_name_statement(&name, &alias, sql);
    return clue;
}

struct sql_clue sql_clue_of_type(const char *name)
{
    struct sql_clue clue = {SQL_MESSAGE_TYPE};
    assert(strlen(name) < sizeof clue.name);
    memcpy(clue.name, name, strlen(name));
    memcpy(clue.alias, name, strlen(name));
    return clue;
}

static void name_preparation(char room[static MUSTER_CALL_SIZE], const char *statement)
{
    struct muster_text name = muster_text_in(room, MUSTER_CALL_SIZE);
    muster_text_add(&name, "PREPARE");
    call_add_word(&name, muster_text_bytes(statement));
}

struct sql_clue sql_clue_of_preparation(const struct sql_clue *statement)
{
    struct sql_clue clue = {SQL_PREPARATION};
    name_preparation(clue.name, statement->name);
    name_preparation(clue.alias, statement->alias);
    return clue;
}

bool sql_clue_is_work(const struct sql_clue *clue)
{
    return clue->rank == SQL_STATEMENT && call_effect_of(clue->name, true) > CALL_MANAGES;
}

void sql_name_write(struct call_write *w, const struct sql_clue *first, const struct sql_clue *work)
{
    const char *name = work->rank != SQL_NO_CLUE ? work->name : first->name;
    muster_text_add(&w->name, name);
    muster_text_add(&w->alias, strcmp(first->alias, name) != 0 ? first->alias : "");
}

/* ---- prepared statements ---- */

struct statement {
    uint64_t key;
    struct sql_clue clue;
};

static struct statement *find(const struct sql_stream *s, uint64_t key)
{
    struct statement *all = (void *)s->statements.at;
    for (size_t i = 0; i < s->statements.used / sizeof *all; i++)
        if (all[i].key == key)
            return &all[i];
    return NULL;
}

void sql_keep_statement(struct sql_stream *s, struct muster_bytes id, const struct sql_clue *clue)
{
    struct statement new = {XXH64(id.at, id.size, 0), *clue}, *old = find(s, new.key);
    if (!old && s->statements.used == STATEMENTS_MAX * sizeof new)
        old = (struct statement *)(void *)s->statements.at + s->replaced++ % STATEMENTS_MAX;
    if (old)
        *old = new;
    else
        muster_buffer_append(&s->statements, &new, sizeof new);
}

struct sql_clue sql_find_statement(const struct sql_stream *s, struct muster_bytes id)
{
    const struct statement *found = find(s, XXH64(id.at, id.size, 0));
    return found ? found->clue : (struct sql_clue){SQL_STATEMENT, "SQL", "SQL"};
}
