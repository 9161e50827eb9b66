/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a stored history, and pairs each invocation with its completion. */
#include "sim/history/notation.h"
#include "sim/history/operations.h"
#include "sim/history/trie.h"

struct parser {
    struct muster_notation n;
    enum muster_model_kind model;
    struct muster_memory *memory;
    struct muster_op_history *h;
    struct muster_trie clients; /* by process: 1 + the index of its latest operation */
    uint32_t room, events, line;
};

static const char *copy(struct parser *p, struct muster_bytes text)
{
    return muster_memory_copy(p->memory, (const char *)text.at, text.size);
}

static bool is_true(const char *value)
{
    return value && strcmp(value, "true") == 0;
}

/* Find the key and the value. jepsen.independent puts both into the value. */
static void split(const struct parser *p, bool may_be_pair, struct muster_bytes ret[2])
{
    const char *key = p->n.field[MUSTER_OP_KEY], *value = p->n.field[MUSTER_OP_VALUE];
    may_be_pair =
        (may_be_pair && p->model == MUSTER_MODEL_KV) || is_true(p->n.field[MUSTER_OP_INDEPENDENT]);
    if (!key && value && may_be_pair && muster_notation_pair(value, ret))
        return;
    ret[0] = muster_text_bytes(key ? key : "");
    ret[1] = muster_text_bytes(value ? value : "null");
}

static const char *invoke(struct parser *p, uint32_t client, const struct muster_op *previous)
{
    struct muster_op_history *h = p->h;
    struct muster_bytes pair[2];
    char who[64];
    if (!p->n.field[MUSTER_OP_F])
        return "an invocation needs 'f'";
    if (previous && previous->type == MUSTER_OP_INVOKE)
        return "this process has not completed its previous operation";
    if (!previous)
        snprintf(who, sizeof who, "process %s", p->n.field[MUSTER_OP_PROCESS]);
    if (!h->op || h->count == p->room) {
        p->room = 2 * p->room + 128;
        struct muster_op *larger = muster_memory_take(p->memory, p->room * sizeof *larger);
        h->op = h->op ? memcpy(larger, h->op, h->count * sizeof *larger) : larger;
    }
    split(p, true, pair);
    struct muster_op *op = &h->op[h->count++];
    *op = (struct muster_op){.f = copy(p, muster_text_bytes(p->n.field[MUSTER_OP_F])),
                             .key = pair[0].size > 0 ? copy(p, pair[0]) : NULL,
                             .value = copy(p, pair[1]),
                             .who = previous ? previous->who : copy(p, muster_text_bytes(who)),
                             .client = client,
                             .invoked = ++p->events,
                             .began = p->line,
                             .paired = !p->n.field[MUSTER_OP_KEY]};
    p->clients.node[client].value = h->count;
    const char *error = muster_op_validate(op, p->model);
    return op->function == MUSTER_F_WRITE && !p->n.field[MUSTER_OP_VALUE] ? "a write needs 'value'"
                                                                          : error;
}

static const char *complete(struct parser *p, struct muster_op *op, enum muster_op_type type)
{
    struct muster_bytes pair[2];
    if (!op || op->type != MUSTER_OP_INVOKE)
        return "this process has no open operation";
    if (p->n.field[MUSTER_OP_F] && strcmp(p->n.field[MUSTER_OP_F], op->f) != 0)
        return "'f' differs from that of the invocation";
    op->type = type;
    op->completed = ++p->events;
    op->ended = p->line;
    if (type != MUSTER_OP_OK)
        return NULL;
    split(p, op->paired, pair);
    if (pair[0].size > 0 && !(op->key && muster_text_equal(pair[0], op->key)))
        return "the key differs from that of the invocation";
    op->result = muster_text_equal(pair[1], op->value) ? op->value : copy(p, pair[1]);
    return muster_op_validate(op, p->model);
}

static const char *read_flags(struct parser *p, struct muster_op *op)
{
    const char *client = p->n.field[MUSTER_OP_CLIENT];
    const char *error = muster_op_read_flags(op, p->n.field);
    uint64_t number = op->client;
    if (client &&
        (muster_text_parse_u64(muster_text_bytes(client), &number) != 0 || number > UINT32_MAX))
        return "'muster/client' must be a client number";
    op->client = (uint32_t)number;
    /* An export says "not final" where the run would not take the last read instead. */
    p->h->marks_final |= op->final || (client && p->n.field[MUSTER_OP_FINAL]);
    return error;
}

static const char *add_event(struct parser *p)
{
    if (p->model == MUSTER_MODEL_TRANSACTIONS) { /* Elle needs neither field */
        const char **field = p->n.field;
        field[MUSTER_OP_F] = field[MUSTER_OP_F] ? field[MUSTER_OP_F] : "txn";
        field[MUSTER_OP_PROCESS] = field[MUSTER_OP_PROCESS] ? field[MUSTER_OP_PROCESS] : "0";
    }
    const char *process = p->n.field[MUSTER_OP_PROCESS];
    const enum muster_op_type type = muster_op_type_named(p->n.field[MUSTER_OP_TYPE]);
    if (type == MUSTER_OP_TYPES)
        return "'type' must be invoke, ok, fail or info";
    if (!process)
        return "an event needs 'process'";
    if (strcmp(process, "\"nemesis\"") == 0)
        return NULL;
    const uint32_t client = muster_trie_add(&p->clients, muster_text_bytes(process));
    const uint32_t latest = p->clients.node[client].value;
    struct muster_op *op = latest > 0 ? &p->h->op[latest - 1] : NULL;
    const char *error = type == MUSTER_OP_INVOKE ? invoke(p, client, op) : complete(p, op, type);
    return error ? error : read_flags(p, &p->h->op[p->clients.node[client].value - 1]);
}

/* Events in braces, optionally within one list. */
static const char *read_maps(struct parser *p, const char *counted)
{
    const int first = muster_notation_peek(&p->n);
    const int last = first == '[' ? ']' : first == '(' ? ')' : -1;
    const char *error = NULL;
    for (p->n.at += last >= 0; !error && muster_notation_peek(&p->n) != last;) {
        for (; counted < p->n.at; counted++)
            p->line += *counted == '\n';
        error = muster_notation_map(&p->n) ? add_event(p) : p->n.error;
    }
    if (error || last < 0)
        return error;
    p->n.at++;
    return muster_notation_peek(&p->n) < 0 ? NULL : "unexpected text after the list of events";
}

static bool is_type(struct muster_bytes word)
{
    const size_t colon = word.at[0] == ':';
    for (size_t i = 0; i < MUSTER_OP_TYPES; i++)
        if (muster_text_equal((struct muster_bytes){word.at + colon, word.size - colon},
                              muster_op_type_names[i]))
            return true;
    return false;
}

/* An event is a process number and a type keyword, at the start of a line or after the logger's
 * prefix. One deviation from that form still counts, so that no event passes for a log message.
 * Returns null for other lines. */
static const char *find_columns(struct muster_bytes line)
{
    uint64_t number;
    bool may_start = true;
    for (struct muster_bytes word = muster_text_token(&line); word.size > 0;) {
        const struct muster_bytes next = muster_text_token(&line);
        if (word.at[0] == '{' || muster_text_equal(word, ":nemesis"))
            break;
        if (may_start && next.size > 0 &&
            (muster_text_parse_u64(word, &number) == 0) + (next.at[0] == ':') + is_type(next) >= 2)
            return (const char *)word.at;
        if (word.at[0] == ':')
            break;
        may_start = muster_text_equal(word, "-") || memmem(word.at, word.size, "jepsen.", 7);
        word = next;
    }
    return NULL;
}

static const char *read_log(struct parser *p, struct muster_bytes text)
{
    for (struct muster_bytes line; text.size > 0; p->line++) {
        (void)muster_text_split(&text, '\n', &line);
        p->n.at = find_columns(line);
        if (!p->n.at)
            continue;
        p->n.end = (const char *)line.at + line.size;
        const char *error = muster_notation_columns(&p->n) ? add_event(p) : p->n.error;
        if (error)
            return error;
    }
    p->line = 1;
    return p->events > 0 ? NULL : "expected a history in JSON Lines, EDN or Jepsen's log format";
}

const char *muster_history_parse(struct muster_bytes text, enum muster_model_kind model,
                                 struct muster_memory *memory, struct muster_op_history *ret,
                                 uint32_t *reterr_line)
{
    struct parser p = {muster_notation_open(text), model, memory, ret, .line = 1};
    const char *start = p.n.at;
    const int first = muster_notation_peek(&p.n);
    *ret = (struct muster_op_history){0};
    const char *error =
        first < 0 || strchr("{[(#", first) ? read_maps(&p, start) : read_log(&p, text);
    *reterr_line = p.line;
    muster_notation_close(&p.n);
    muster_trie_free(&p.clients);
    return error;
}
