/* SPDX-License-Identifier: Apache-2.0 */
/* A compare-and-set register, which is also one key of a key-value store.
 *
 * A state is a node in the trie of the values that some operation observes. All other values
 * behave alike and share one state. Strings are stored without their closing quote, so an append
 * is a walk in the trie. */
#include "sim/history/checkers.h"
#include "sim/history/notation.h"
#include "sim/history/trie.h"

#define UNOBSERVED MUSTER_TRIE_ABSENT

struct access {
    uint32_t expects, writes;
    struct muster_bytes value; /* that it writes or appends */
};

struct register_model {
    const struct key_check *c;
    struct muster_trie values; /* 1: observed; 0: only a prefix */
    struct access *access;
    uint32_t null, empty;
    bool appends, null_reads_empty;
};

static struct muster_bytes unclosed(struct muster_bytes value)
{
    return (struct muster_bytes){value.at, value.size - (value.at[0] == '"')};
}

static uint32_t observe(struct register_model *m, struct muster_bytes value)
{
    const uint32_t state = muster_trie_add(&m->values, unclosed(value));
    m->values.node[state].value = 1;
    return state;
}

static uint32_t state_of(const struct register_model *m, struct muster_bytes value)
{
    const uint32_t state = muster_trie_follow(&m->values, MUSTER_TRIE_ROOT, unclosed(value));
    return m->values.node[state].value || (m->appends && value.at[0] == '"') ? state : UNOBSERVED;
}

static uint64_t step(void *self, uint64_t state, uint32_t op)
{
    const struct register_model *m = self;
    const struct access *a = &m->access[op];
    const enum muster_function f = m->c->op[op]->function;
    if (f == MUSTER_F_APPEND) {
        const uint32_t from = state == m->null ? m->empty : (uint32_t)state;
        const struct muster_bytes suffix = {a->value.at + 1, a->value.size - 2};
        const bool is_string = m->values.node[from].first_byte == '"';
        const uint32_t next = is_string ? muster_trie_follow(&m->values, from, suffix) : UNOBSERVED;
        /* An append of unknown outcome that nobody sees may as well not have happened. */
        return next == UNOBSERVED && m->c->op[op]->type != MUSTER_OP_OK ? SPEC_ILLEGAL : next;
    }
    if (f != MUSTER_F_READ)
        return f != MUSTER_F_CAS || state == a->expects ? a->writes : SPEC_ILLEGAL;
    const bool is_missing = m->null_reads_empty && state == m->null && a->expects == m->empty;
    return state == a->expects || is_missing ? state : SPEC_ILLEGAL;
}

static enum spec_role role(void *self, uint32_t i)
{
    const struct register_model *m = self;
    const struct muster_op *op = m->c->op[i];
    if (op->function == MUSTER_F_READ)
        return SPEC_READS;
    const bool matters = op->type == MUSTER_OP_OK || op->function == MUSTER_F_APPEND ||
                         m->access[i].writes != UNOBSERVED;
    return matters ? SPEC_UPDATES : SPEC_IRRELEVANT;
}

static void prepare(struct register_model *m)
{
    m->null = observe(m, muster_text_bytes("null"));
    m->empty = observe(m, muster_text_bytes("\"\""));
    for (uint32_t i = 0; i < m->c->count; i++) {
        const struct muster_op *op = m->c->op[i];
        struct access *a = &m->access[i];
        struct muster_bytes pair[2];
        a->value = muster_text_bytes(op->function == MUSTER_F_DELETE ? "null" : op->value);
        m->appends |= op->function == MUSTER_F_APPEND;
        if (op->function == MUSTER_F_READ && op->result)
            a->expects = observe(m, muster_text_bytes(op->result));
        if (op->function == MUSTER_F_CAS && muster_notation_pair(op->value, pair)) {
            a->expects = op->type == MUSTER_OP_FAIL ? UNOBSERVED : observe(m, pair[0]);
            a->value = pair[1];
        }
    }
    for (uint32_t i = 0; i < m->c->count; i++)
        if (m->c->op[i]->function != MUSTER_F_READ)
            m->access[i].writes = state_of(m, m->access[i].value);
}

/* The latest attempt to write the value that the culprit saw, preferably one that did not fail. */
static const struct muster_op *find_source(const struct register_model *m)
{
    const struct key_check *c = m->c;
    const struct muster_op *source = NULL;
    uint32_t culprit = 0;
    while (c->op[culprit] != c->result.culprit)
        culprit++;
    for (uint32_t i = 0; i < c->count && c->op[i]->invoked < c->op[culprit]->completed; i++)
        if (i != culprit && m->access[i].writes == m->access[culprit].expects &&
            (!source || c->op[i]->type != MUSTER_OP_FAIL))
            source = c->op[i];
    return source;
}

/* Whether a string ends with one that some operation has appended. */
static bool ends_with_append(const struct register_model *m, const char *value)
{
    for (uint32_t i = 0; i < m->c->count; i++) {
        const char *suffix = m->c->op[i]->value + 1;
        if (m->c->op[i]->function == MUSTER_F_APPEND && strlen(suffix) < strlen(value) &&
            strcmp(value + strlen(value) - strlen(suffix), suffix) == 0)
            return true;
    }
    return false;
}

/* A lost write also shows as a stale read. source: see find_source. */
static const char *anomaly_of(const struct register_model *m, const struct muster_op *source)
{
    const struct muster_op *op = m->c->result.culprit;
    if (source)
        return source->type == MUSTER_OP_FAIL ? "aborted read" : "stale read";
    const char *initial = m->c->model->initial;
    const bool has_existed = op->function != MUSTER_F_READ || !op->result ||
                             strcmp(op->result, initial ? initial : "null") == 0 ||
                             (m->null_reads_empty && strcmp(op->result, "\"\"") == 0) ||
                             ends_with_append(m, op->result);
    return has_existed ? "stale read" : "garbage read";
}

void history_check_register(struct key_check *c)
{
    const char *initial = c->model->initial;
    struct register_model m = {
        .c = c,
        .access = muster_memory_take(&c->memory, c->count * sizeof *m.access),
        .null_reads_empty = c->model->kind == MUSTER_MODEL_KV && !initial,
    };
    prepare(&m);
    const struct specification spec = {&m,
                                       initial ? state_of(&m, muster_text_bytes(initial)) : m.null,
                                       step, role};
    history_linearize(c, &spec);
    if (c->result.culprit) {
        const struct muster_op *source = find_source(&m);
        history_involve(c, source);
        history_name_anomaly(c, anomaly_of(&m, source));
    }
    muster_trie_free(&m.values);
}
