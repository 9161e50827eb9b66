/* SPDX-License-Identifier: Apache-2.0 */
/* See op_recorder.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/history/notation.h"
#include "sim/history/recorder_inside.h"

#define LINE_SHOWN 120
#define NO_MEMORY  "out of memory"

void recorder_reject(struct muster_world *w, const char *format, ...)
{
    const struct muster_workload *load = w->scenario->workload;
    char text[2 * FAILURE_TEXT_SIZE];
    va_list ap;
    va_start(ap, format);
    (void)vsnprintf(text, sizeof text, format, ap);
    va_end(ap);
    world_fail_with(w, MUSTER_CAUSE_UNMET, "workload", EVIDENCE(INVALID_OUTPUT), text,
                    load ? load->mark : (struct muster_mark){0});
}

/* ---- memory ---- */

static void *duplicate(struct muster_world *w, const void *data, size_t size, size_t room)
{
    void *copy = muster_arena_take(w->arena, room);
    if (!copy)
        world_full(w, MUSTER_FULL_MEMORY, MUSTER_NOBODY, w->arena->size >> 20);
    return copy && size > 0 ? memcpy(copy, data, size) : copy;
}

/* Replace a string, which may be null, with a copy in the arena. */
static bool keep(struct muster_world *w, const char **text)
{
    return !*text || (*text = duplicate(w, *text, strlen(*text), strlen(*text) + 1));
}

/* Make room for one more element. An array doubles when its length is a power of two. */
static void *extend(struct muster_world *w, void *array, size_t count, size_t size)
{
    return count & (count - 1) ? array : duplicate(w, array, count * size, (2 * count + 1) * size);
}

bool recorder_add_client(struct muster_world *w, uint32_t node, const char *process)
{
    struct recorder *r = w->recorder;
    struct history_client *all = extend(w, r->client, r->clients, sizeof *all);
    if (!all || !keep(w, &process))
        return false;
    r->client = all;
    all[r->clients++] = (struct history_client){.node = node, .process = process};
    return true;
}

/* ---- events ---- */

static void add_field(struct muster_text *t, const char *prefix, const char *json)
{
    muster_text_add(t, json ? prefix : "");
    muster_text_add(t, json ? json : "");
}

/* The JSON of an operation, on the heap. id: 0 leaves it out. is_early: add "final":false. */
static struct muster_text to_json(const struct muster_op *op, uint32_t id, const char *error,
                                  bool is_early)
{
    const char *value = op->result ? op->result : op->value;
    const size_t size = strlen(op->f) + strlen(value) + (op->key ? strlen(op->key) : 0) +
                        (error ? strlen(error) : 0) + 80;
    struct muster_text t = muster_text_in(muster_memory_need(size), size);
    if (id > 0)
        muster_text_add_number(&t, "{\"id\":", id);
    add_field(&t, id > 0 ? ",\"f\":\"" : "{\"f\":\"", op->f);
    muster_text_add(&t, "\"");
    add_field(&t, ",\"key\":", op->key);
    add_field(&t, ",\"value\":", value);
    add_field(&t, ",\"final\":", op->final ? "true" : is_early ? "false" : NULL);
    add_field(&t, ",\"error\":", error);
    muster_text_add(&t, "}");
    assert(!muster_text_is_cut(&t));
    return t;
}

static void emit(struct muster_world *w, const struct muster_op *op, const char *error,
                 uint64_t cause)
{
    struct recorder *r = w->recorder;
    /* If the run ends before its final reads, `muster check` must not take this one for them. */
    const bool is_early = op->function == MUSTER_F_READ && !r->client[op->client].process &&
                          w->scenario->workload->model.kind == MUSTER_MODEL_SET;
    const struct muster_text json = to_json(op, 0, error, is_early);
    struct muster_record record = {.kind = (uint16_t)(MUSTER_EVENT_OP_INVOKE + op->type),
                                   .process = (uint16_t)r->client[op->client].node,
                                   .cause = cause,
                                   .op_invoke = {(uint64_t)(op - r->history.op) + 1, op->client},
                                   .data = muster_text_written(&json)};
    muster_digest_word(&r->digest, (uint64_t)op->client << 32 | record.process << 8 | op->type);
    muster_digest_bytes(&r->digest, json.at, json.length);
    (void)world_emit(w, &record);
    free(json.at);
}

const char *recorder_invoke(struct muster_world *w, uint32_t client, struct muster_op op,
                            uint64_t cause)
{
    struct recorder *r = w->recorder;
    if (!op.f)
        return "an invocation needs 'f'";
    if (r->client[client].open > 0)
        return "its previous operation is still open; give concurrent clients a 'process' each";
    if (!op.value &&
        muster_model_function(w->scenario->workload->model.kind, op.f) == MUSTER_F_WRITE)
        return "a write needs 'value'";
    op.value = op.value ? op.value : "null";
    const char *error = muster_op_validate(&op, w->scenario->workload->model.kind);
    if (error)
        return error;
    struct muster_op *all = extend(w, r->history.op, r->history.count, sizeof op);
    if (!all || !keep(w, &op.f) || !keep(w, &op.key) || !keep(w, &op.value))
        return NO_MEMORY;
    op.who = w->process[r->client[client].node].name;
    op.client = client;
    op.invoked = ++r->events;
    op.began = w->now;
    r->history.op = all;
    r->history.marks_final |= op.final;
    all[r->history.count] = op;
    r->client[client].open = ++r->history.count;
    emit(w, &all[r->history.count - 1], NULL, cause);
    return NULL;
}

void recorder_deliver(struct muster_world *w, uint32_t client)
{
    const struct history_client *c = &w->recorder->client[client];
    const struct muster_text json =
        to_json(&w->recorder->history.op[c->open - 1], c->open, NULL, false);
    struct event *e = process_input(w, c->node, w->now, MUSTER_IN_COMMAND, 0, w->numbers);
    e->arg[0] = MUSTER_VERB_OPERATION;
    e->tag = c->open;
    world_data(w, e, muster_text_written(&json));
    free(json.at);
}

static void complete(struct muster_world *w, struct muster_op *op, enum muster_op_type type,
                     const char *error, uint64_t cause)
{
    struct history_client *c = &w->recorder->client[op->client];
    op->type = type;
    op->completed = ++w->recorder->events;
    op->ended = w->now;
    c->open = 0;
    if (op->final && error && !(c->final_error && strcmp(c->final_error, error) == 0) &&
        keep(w, &error))
        c->final_error = error;
    workload_report(w, op, error);
    emit(w, op, error, cause);
    if (!c->process)
        workload_completed(w, op);
}

void recorder_abandon(struct muster_world *w, uint32_t client, const char *error)
{
    const uint32_t id = w->recorder->client[client].open;
    if (id > 0)
        complete(w, &w->recorder->history.op[id - 1], MUSTER_OP_INFO, error, w->because);
}

void muster_history_orphan(struct muster_world *w, uint32_t process)
{
    for (uint32_t i = 0; i < w->recorder->clients; i++) {
        if (w->recorder->client[i].node != process)
            continue;
        recorder_abandon(w, i, "\"the node went down\"");
        workload_orphan(w, i);
    }
}

/* ---- reports ---- */

/* Jepsen's checkers expect an update to complete with its argument. That must not pass for an item
 * or a fencing token. */
static bool echoes(const struct muster_op *op)
{
    const enum muster_function f = op->function;
    if (f == MUSTER_F_ACQUIRE)
        return op->value[0] == '"';
    return f != MUSTER_F_READ && f != MUSTER_F_DEQUEUE && f != MUSTER_F_DRAIN &&
           f != MUSTER_F_TXN && f != MUSTER_F_COUNT;
}

static const char *report_completion(struct muster_world *w, struct muster_op *op,
                                     const char *const *field, uint64_t cause)
{
    const enum muster_op_type type = muster_op_type_named(field[MUSTER_OP_TYPE]);
    if (op->type != MUSTER_OP_INVOKE)
        return op->type == MUSTER_OP_INFO ? NULL : "the operation has already completed";
    if (field[MUSTER_OP_F] && strcmp(field[MUSTER_OP_F], op->f) != 0)
        return "'f' differs from that of the invocation";
    if (field[MUSTER_OP_KEY] && !(op->key && strcmp(field[MUSTER_OP_KEY], op->key) == 0))
        return "the key differs from that of the invocation";
    const bool was_final = op->final;
    const char *error = muster_op_read_flags(op, field);
    if (error)
        return error;
    if (!w->recorder->client[op->client].process) /* the workload chooses its final reads */
        op->final = was_final;
    w->recorder->history.marks_final |= op->final;
    if (type == MUSTER_OP_OK) {
        op->result = field[MUSTER_OP_VALUE];
        if (!keep(w, &op->result))
            return NO_MEMORY;
        if (!op->result || strcmp(op->result, "null") == 0)
            op->result = echoes(op) ? op->value : "null";
        error = muster_op_validate(op, w->scenario->workload->model.kind);
        if (error)
            return error;
    }
    complete(w, op, type, field[MUSTER_OP_ERROR], cause);
    return NULL;
}

static const char *report_own(struct muster_world *w, uint32_t node, const char *const *field,
                              uint64_t cause)
{
    struct recorder *r = w->recorder;
    const char *process = field[MUSTER_OP_PROCESS] ? field[MUSTER_OP_PROCESS] : "0";
    uint32_t i = 0;
    while (i < r->clients && !(r->client[i].node == node && r->client[i].process &&
                               strcmp(r->client[i].process, process) == 0))
        i++;
    if (i == r->clients && !recorder_add_client(w, node, process))
        return NO_MEMORY;
    if (muster_op_type_named(field[MUSTER_OP_TYPE]) == MUSTER_OP_INVOKE) {
        struct muster_op op = {
            .f = field[MUSTER_OP_F],
            .key = field[MUSTER_OP_KEY],
            .value = field[MUSTER_OP_VALUE],
        };
        const char *error = muster_op_read_flags(&op, field);
        return error ? error : recorder_invoke(w, i, op, cause);
    }
    if (r->client[i].open > 0)
        return report_completion(w, &r->history.op[r->client[i].open - 1], field, cause);
    return w->process[node].running ? "it has no 'id', and follows no invocation" : NULL;
}

static const char *report(struct muster_world *w, uint32_t node, struct muster_notation *n,
                          uint64_t cause)
{
    struct recorder *r = w->recorder;
    uint64_t id;
    if (!r)
        return "the scenario has no `workload` that names a model";
    if (muster_notation_peek(n) != '{')
        return "print each report on a line of its own";
    if (!muster_notation_map(n))
        return n->error;
    if (muster_notation_peek(n) >= 0)
        return "unexpected text after the event";
    const enum muster_op_type type = muster_op_type_named(n->field[MUSTER_OP_TYPE]);
    if (type == MUSTER_OP_TYPES)
        return "'type' must be invoke, ok, fail or info";
    if (!n->field[MUSTER_OP_ID])
        return report_own(w, node, n->field, cause);
    if (type == MUSTER_OP_INVOKE)
        return "'id' is only for completing an operation of the workload";
    if (muster_text_parse_u64(muster_text_bytes(n->field[MUSTER_OP_ID]), &id) != 0 || id == 0 ||
        id > r->history.count || r->client[r->history.op[id - 1].client].node != node)
        return "this node was given no operation with that 'id'";
    return report_completion(w, &r->history.op[id - 1], n->field, cause);
}

void muster_history_report(struct muster_world *w, uint32_t process, struct muster_bytes line,
                           uint64_t cause)
{
    if (w->failed)
        return;
    struct muster_notation n = muster_notation_open(line);
    const char *text = n.at, *error = report(w, process, &n, cause);
    muster_notation_close(&n);
    if (error)
        recorder_reject(w, "invalid operation from %s: %s: %.*s%s", w->process[process].name, error,
                        line.size > LINE_SHOWN ? LINE_SHOWN : (int)line.size, text,
                        line.size > LINE_SHOWN ? "..." : "");
    else if (!w->process[process].running) /* output that was read after the crash */
        muster_history_orphan(w, process);
}

/* Whether a line has `"type": "ok"` or the like, in any case. In text that may be a log message,
 * "info" is more likely a log level, and missing that outcome loses nothing. */
static bool mentions_type(const char *line)
{
    for (const char *at = line; (at = strcasestr(at, "\"type\""));) {
        at += strlen("\"type\"");
        at += strspn(at, ": \t\"");
        for (size_t i = 0; i < MUSTER_OP_INFO; i++) {
            const size_t size = strlen(muster_op_type_names[i]);
            if (strncasecmp(at, muster_op_type_names[i], size) == 0 && at[size] == '"')
                return true;
        }
    }
    return false;
}

static bool has_open_operation(const struct recorder *r, uint32_t node)
{
    for (uint32_t i = 0; i < r->clients; i++)
        if (r->client[i].node == node && r->client[i].open > 0)
            return true;
    return false;
}

bool muster_history_is_report(const struct muster_world *w, uint32_t process, const char *line)
{
    if (!w->recorder)
        return false;
    struct muster_notation n = muster_notation_open(muster_text_bytes(line));
    const bool opens = muster_notation_peek(&n) == '{', is_map = opens && muster_notation_map(&n);
    const bool is_exact = is_map && muster_op_type_named(n.field[MUSTER_OP_TYPE]) < MUSTER_OP_TYPES;
    const bool is_suspect = is_map ? n.field[MUSTER_OP_TYPE] != NULL
                                   : opens || has_open_operation(w->recorder, process);
    muster_notation_close(&n);
    return is_exact || (is_suspect && mentions_type(line));
}

const struct muster_op_history *muster_history_of(const struct muster_world *w)
{
    return &w->recorder->history;
}

/* ---- the world ---- */

bool muster_history_create(struct muster_world *w)
{
    /* Hosts do not see these events, which also occur in a host's call, and after it closes. */
    for (uint32_t kind = MUSTER_EVENT_OP_INVOKE; kind <= MUSTER_EVENT_OP_CONFLICT; kind++)
        w->interest[kind] &= ~INTEREST_FACTS;
    w->interest[MUSTER_EVENT_OP_DEPENDENCY] &= ~INTEREST_FACTS;
    if (w->scenario->workload->when != 0)
        w->interest[kind_index(w->scenario->workload->when)] |= INTEREST_WORKLOAD;
    w->recorder = muster_arena_take(w->arena, sizeof *w->recorder);
    return w->recorder && workload_start(w);
}

void muster_history_digest(const struct muster_world *w, struct muster_digest *d)
{
    const struct recorder *r = w->recorder;
    muster_digest_word(d, r->digest.hash);
    for (uint32_t i = 0; i < r->clients && !r->client[i].process; i++) {
        muster_digest_word(d, r->client[i].due);
        muster_digest_word(d, r->client[i].draws);
        if (r->client[i].prompted > 0)
            muster_digest_word(d, r->client[i].prompted);
        muster_digest_word(d, w->faults_end);
    }
}
