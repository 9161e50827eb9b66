/* SPDX-License-Identifier: Apache-2.0 */
/* Serves the set model with the shell commands `workload.write` and `workload.read`.
 *
 * A read that uses $ID is run for each acknowledged id. Its exit code cannot tell a missing item
 * from a server that is down, so a failure counts as "missing" only once it has lasted for a while,
 * and has recurred after the server took a new write. Each node reads its own share of the items,
 * and then those that no other has found with the same request to the same server, so the cost
 * does not grow with the square of the nodes.
 *
 * A read of a queue is repeated until all attempts of all clients together have printed each id. */
#include "sim/hosts/native/load/native_items.h"

#include "config/yaml/inert_text.h"
#include "sim/control.h"
#include "sim/document/document_parts.h"
#include "sim/history/http_request.h"
#include "sim/history/op_recorder.h"
#include "sim/history/operations.h"
#include "sim/history/workload.h"
#include "sim/hosts/command/child.h"
#include "sim/hosts/command/config/command_variables.h"
#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/native/watch/native_daemon.h"
#include "sim/judge/hidden_failures.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/recovery/retries.h"
#include "sim/os/external_tool.h"
#include "sim/world/observe/goals.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"
#include "trace/clue_topics.h"

#include <ctype.h>
#include <jansson.h>
#include <stdlib.h>

#define RETRIES       5 /* each waits twice as long, 15.5 s in all */
#define FIRST_RETRY   (500 * MUSTER_MILLISECOND)
#define DAEMON_TIME   (60 * MUSTER_SECOND) /* half of the shortest wait for recovery */
#define NEVER_WRITTEN 0 /* operations and keys count from 1 */
#define EXTRA_WRITES  64 /* on one node at a time */
#define SHARE_MIN     8  /* each node reads at least so many items itself */

static const struct muster_op *operation_of(const struct native_run *run, uint32_t number)
{
    const struct muster_op_history *h = muster_history_of(run->world);
    assert(number > 0 && number <= h->count);
    return &h->op[number - 1];
}

/* Whether an item was acknowledged before a client's read began. */
static bool is_owed(const struct native_run *run, const struct native_item_client *c, uint32_t item)
{
    const struct muster_op *op = operation_of(run, item);
    return op->function == MUSTER_F_ADD && op->type == MUSTER_OP_OK &&
           op->completed < operation_of(run, c->operation)->invoked;
}

struct native_item *items_get(struct native_run *run, uint32_t number)
{
    if (number >= run->item_room) {
        const uint32_t room = 2 * number + 1;
        struct native_item *larger = muster_memory_take(&run->memory, room * sizeof *larger);
        run->item = run->item ? memcpy(larger, run->item, run->item_room * sizeof *larger) : larger;
        run->item_room = room;
    }
    return &run->item[number];
}

void items_reject(struct native_run *run, const struct muster_doc *command, const char *text)
{
    world_cannot_start(run->world); /* no search is of use until the user changes the command */
    world_fail_with(run->world, MUSTER_CAUSE_UNMET, "workload",
                    EVIDENCE(UNUSABLE_READ, .subject = command->key), text, command->mark);
}

/* ---- results ---- */

void items_report(struct native_node *n, struct native_item_client *c, const char *type,
                  const char *key, json_t *value)
{
    json_t *object = json_pack("{sIssso?}", "id", (json_int_t)c->operation, "type", type, key,
                               value);
    char *line = json_dumps(object, JSON_COMPACT);
    if (!line)
        muster_memory_short();
    c->operation = 0;
    native_report(n, line);
    free(line);
    json_decref(object);
}

static bool has_progress(const struct native_node *n, const struct native_item_client *c)
{
    return c->earlier.known > 0 && c->earlier.began >= muster_world_calm_since(n->run->world);
}

static void keep_progress(const struct native_node *n, struct native_item_client *c)
{
    c->earlier = (struct read_progress){c->seen, c->known,
                                        has_progress(n, c) ? c->earlier.began : c->began,
                                        c->duplicate};
}

/* A write that has failed may still take effect. */
void items_report_error(struct native_node *n, struct native_item_client *c, const char *problem)
{
    const char *what = c->step == WRITE_PROBE ? "`read` finds nothing, and the server must accept "
                                                "a test write to prove a loss, but `write`"
                       : c->step == WRITE     ? "`write`"
                                              : "`read`";
    char *text = muster_tool_format(&n->run->memory, "%s %s%s", what, problem, c->quote.text);
    muster_inert_comment(text); /* JSON needs valid UTF-8 */
    if (c->step == WRITE)
        n->run->write_error = text;
    else if (c->step == READ_ONE || c->step == WRITE_PROBE)
        keep_progress(n, c);
    items_report(n, c, "info", "error", json_string(text));
}

/* The writes that follow a final read may overfill a list's page, which no control run would show.
 * Then the list lacks earlier items, or only some of the later ones. */
static bool may_have_paged(const struct native_run *run, const struct native_item_client *c)
{
    uint32_t earlier_missing = 0, later_missing = 0, later_found = 0;
    if (c->read_before == 0 || !operation_of(run, c->operation)->final ||
        operation_of(run, c->read_before)->began < muster_world_calm_since(run->world) ||
        service_mentions_variable(run->scenario->workload->read, "ID"))
        return false;
    for (uint32_t i = 1; i <= c->known; i++) {
        earlier_missing += i <= c->read_before && is_owed(run, c, i) && !c->seen[i];
        later_missing += i > c->read_before && is_owed(run, c, i) && !c->seen[i];
        later_found += i > c->read_before && c->seen[i];
    }
    return earlier_missing > 0 || (later_missing > 0 && later_found > 0);
}

static void report_items(struct native_node *n, struct native_item_client *c)
{
    struct native_run *run = n->run;
    if (may_have_paged(run, c)) {
        items_report(n, c, "info", "error", json_string("the list may have more than one page"));
        return;
    }
    json_t *list = json_array();
    uint32_t owed = 0, missing = 0;
    for (uint32_t i = 1; i <= c->known; i++) {
        if (c->seen[i] && operation_of(run, i)->function == MUSTER_F_ADD)
            json_array_append_new(list, json_sprintf(MUSTER_ITEM_FORMAT, i));
        if (missing == 0 && is_owed(run, c, i) && !c->seen[i])
            native_http_explain_loss(n, muster_tool_format(&run->memory, MUSTER_ITEM_FORMAT, i));
        owed += is_owed(run, c, i);
        missing += is_owed(run, c, i) && !c->seen[i];
    }
    if (c->duplicate && operation_of(run, c->operation)->final) {
        json_array_append_new(list, json_sprintf(MUSTER_ITEM_FORMAT, c->duplicate));
        run->facts.items.has_duplicate = true;
    }
    if (c->stray > muster_history_of(run->world)->count)
        json_array_append_new(list, json_sprintf(MUSTER_ITEM_FORMAT, c->stray));
    if (missing > 0 && c->evidence)
        native_clue(n, MUSTER_CLUE_ITEM, c->evidence);
    if (missing > run->facts.items.missing) {
        run->facts.items.missing = missing;
        run->facts.items.acknowledged = owed;
    }
    if (missing == 0 && c->began >= muster_world_calm_since(run->world) &&
        operation_of(run, c->operation)->final && !recovery_wait_has_condition(run->world)) {
        c->read_before = c->known;
        keep_progress(n, c);
    }
    items_report(n, c, "ok", "value", list);
}

/* ---- steps ---- */

void items_schedule(struct native_node *n, struct native_item_client *c, enum item_step step,
                    muster_dur delay)
{
    c->step = step;
    c->due = native_now() + delay;
    native_wake_at(n->run, 0);
}

static void divide_items(const struct native_node *n, struct native_item_client *c)
{
    const struct muster_workload *load = n->run->scenario->workload;
    uint32_t nodes = 0, earlier = 0, items = 0;
    for (uint32_t p = 0; p < n->run->scenario->members; p++) {
        nodes += load->is_client[p];
        earlier += p < n->index && load->is_client[p];
    }
    for (uint32_t i = 1; i <= c->known; i++)
        items += is_owed(n->run, c, i);
    const uint32_t most = items >= SHARE_MIN ? items / SHARE_MIN : 1;
    c->shares = nodes < most ? nodes : most;
    assert(c->shares > 0);
    c->own_share = earlier % c->shares;
    c->shares_done = c->position = 0;
}

static void begin_read(struct native_node *n, struct native_item_client *c, muster_dur delay)
{
    const bool reads_one = service_mentions_variable(n->run->scenario->workload->read, "ID");
    c->item = NEVER_WRITTEN;
    divide_items(n, c);
    c->began = native_now() + delay;
    c->evidence = NULL;
    memset(c->seen, 0, (size_t)c->known + 1); /* an earlier attempt's items may be gone by now */
    c->duplicate = reads_one && has_progress(n, c) ? c->earlier.duplicate : 0;
    if (reads_one && has_progress(n, c))
        memcpy(c->seen + 1, c->earlier.seen + 1, c->earlier.known);
    items_schedule(n, c, reads_one ? READ_UNWRITTEN : READ_ALL, delay);
}

/* problem: how the read of a queue has failed, as many do while it is empty; otherwise null. */
static void finish_read(struct native_node *n, struct native_item_client *c, const char *problem)
{
    const muster_dur within =
        muster_time_max(n->run->scenario->workload->within,
                        native_daemons_are_recovering(n->run) ? DAEMON_TIME : 0);
    const muster_time since = muster_time_max(operation_of(n->run, c->operation)->began,
                                              muster_world_calm_since(n->run->world));
    const muster_dur spent = muster_time_since(native_now(), since);
    bool lacks_item = false;
    c->earlier.known = 0;
    for (uint32_t i = 1; i <= c->known; i++) {
        c->seen[i] |= items_get(n->run, i)->is_delivered ? ITEM_FOUND : 0;
        lacks_item |= is_owed(n->run, c, i) && !c->seen[i];
    }
    const muster_dur pause = !lacks_item    ? MUSTER_NEVER
                             : c->has_taken ? 0
                                            : retry_pause(n->run->world, spent, within);
    if (pause != MUSTER_NEVER)
        begin_read(n, c, pause);
    else if (lacks_item && problem && !c->is_server_up)
        items_schedule(n, c, WRITE_PROBE, 0);
    else
        report_items(n, c);
}

/* Keep what the read has printed instead of an item. */
static void note_absence(struct native_node *n, struct native_item_client *c, const char *outcome)
{
    struct muster_memory *m = &n->run->memory;
    if (!c->evidence)
        c->evidence = muster_tool_format(
            m, "`read`%s %s%s",
            c->step == READ_ONE ? muster_tool_format(m, " of " MUSTER_ITEM_FORMAT, c->item) : "",
            outcome, c->quote.text[0] ? c->quote.text : " and printed nothing");
}

/* Any variable but $ID may differ between nodes, and choose a replica behind one address. */
static bool has_other_variables(const struct muster_doc *node)
{
    for (const char *at = node->text; at && (at = strchr(at, '$')); at++) {
        const char *name = at + 1 + strspn(at + 1, "{(");
        if (!service_text_after(name, "ID") || name[2] == '_' || isalnum((unsigned char)name[2]))
            return true;
    }
    for (const struct muster_doc *child = node->first; child; child = child->next)
        if (has_other_variables(child))
            return true;
    return false;
}

static bool is_found_elsewhere(const struct native_node *n, const struct native_item_client *c)
{
    const struct native_item *item = items_get(n->run, c->item);
    return item->finder != 0 && item->finder != n->index + 1 && item->server == c->server &&
           c->server != 0 && c->server != SEVERAL_SERVERS &&
           item->found_at >= muster_world_calm_since(n->run->world) &&
           !has_other_variables(n->run->scenario->workload->read);
}

/* Shares are interleaved, so a node that lacks a stretch of the items misses some of its own. */
static void read_next(struct native_node *n, struct native_item_client *c)
{
    c->retries = c->refusals = 0;
    c->is_server_up = false;
    for (; c->shares_done < c->shares; c->shares_done++, c->item = c->position = 0) {
        const uint32_t share = (c->own_share + c->shares_done) % c->shares;
        while (++c->item <= c->known) {
            if (!is_owed(n->run, c, c->item) || c->position++ % c->shares != share ||
                c->seen[c->item] == ITEM_FOUND)
                continue;
            if (c->shares_done == 0 || !is_found_elsewhere(n, c)) {
                items_schedule(n, c, READ_ONE, 0);
                return;
            }
            c->seen[c->item] = ITEM_FOUND;
        }
    }
    finish_read(n, c, NULL);
}

static void on_item_read(struct native_node *n, struct native_item_client *c)
{
    if (c->seen[c->item]) {
        struct native_item *item = items_get(n->run, c->item);
        item->finder = n->index + 1;
        item->server = c->server;
        item->found_at = c->began;
    } else {
        c->has_lost |= c->is_server_up; /* the server may have given the item's id to the probe */
        note_absence(n, c, "succeeded");
    }
    read_next(n, c);
}

static void on_failed_read(struct native_node *n, struct native_item_client *c, const char *problem)
{
    const struct muster_world *w = n->run->world;
    const uint32_t status = c->reply.http_status;
    const bool is_unavailable = status == 429 || (status >= 502 && status <= 504);
    const bool is_outdated = muster_world_calm_since(w) > operation_of(n->run, c->operation)->began;
    c->refusals = is_unavailable ? c->refusals + 1 : 0;
    if (is_outdated || c->refusals > RETRIES) {
        items_report_error(n, c, problem); /* the workload repeats it later */
    } else if (is_unavailable) {
        items_schedule(n, c, READ_ONE, FIRST_RETRY << (c->refusals - 1));
    } else if (c->has_lost || c->is_server_up) {
        c->has_lost = true;
        note_absence(n, c, problem);
        read_next(n, c);
    } else if (c->retries < RETRIES) {
        items_schedule(n, c, READ_ONE, FIRST_RETRY << c->retries++);
    } else {
        items_schedule(n, c, WRITE_PROBE, 0);
    }
}

static void on_success(struct native_node *n, struct native_item_client *c)
{
    switch (c->step) {
    case WRITE:
        items_report(n, c, "ok", "value", NULL);
        break;
    case READ_ALL:
        note_absence(n, c, "succeeded");
        finish_read(n, c, NULL);
        break;
    case READ_UNWRITTEN:
        if (c->seen[NEVER_WRITTEN])
            items_reject(n->run, n->run->scenario->workload->read,
                         "`read` prints an id that was never written, so it cannot show a loss; "
                         "make it fail for a missing item, as `curl -f` does, or print only what "
                         "is stored");
        read_next(n, c);
        break;
    case READ_ONE:
        on_item_read(n, c);
        break;
    case WRITE_PROBE:
        c->is_server_up = true;
        items_schedule(n, c, n->run->scenario->workload->consumes ? READ_ALL : READ_ONE, 0);
        break;
    case READ_KEY:
    case READ_PROBE:
    case READ_ABSENT:
        assert(!"the kv model has its own steps");
    }
}

static void on_exit_status(struct native_node *n, struct native_item_client *c, int status)
{
    char how[CHILD_END_ROOM];
    const char *problem = status == 0 ? NULL : native_command_end(c->program, status, how);
    c->program = 0;
    c->stray = status == 0 ? c->stray : 0;
    if (c->step != WRITE && operation_of(n->run, c->operation)->key) {
        c->reply.status = status;
        key_values_step_ended(n, c, problem);
        return;
    }
    for (uint32_t i = 0; c->step != WRITE && i <= c->known; i++)
        c->seen[i] = status == 0 && c->seen[i] != 0 ? ITEM_FOUND : c->seen[i] & ITEM_FOUND;
    if (status == 0) {
        c->duplicate = c->duplicate ? c->duplicate : c->printed_twice;
        on_success(n, c);
    } else if (c->step == READ_UNWRITTEN && status != SERVICE_NOT_EXECUTED) {
        read_next(n, c);
    } else if (c->step == READ_ONE) {
        on_failed_read(n, c, problem);
    } else if (c->step == READ_ALL && n->run->scenario->workload->consumes) {
        note_absence(n, c, problem);
        finish_read(n, c, problem);
    } else {
        items_report_error(n, c, problem);
    }
}

/* The padding is hexadecimal, so that it needs no quoting, holds no id, and hardly compresses. */
const char *items_id(struct native_run *run, uint32_t number, struct muster_memory *m)
{
    const char *id = muster_tool_format(m, MUSTER_ITEM_FORMAT, number);
    const size_t size = items_get(run, number)->size;
    if (size <= strlen(id))
        return id;
    char *padded = memcpy(muster_memory_take(m, size + 1), id, strlen(id));
    struct muster_random random = {number};
    for (size_t i = strlen(id); i < size; i++)
        padded[i] = "0123456789abcdef"[muster_random_below(&random, 16)];
    return padded;
}

static void start_command(struct native_node *n, struct native_item_client *c)
{
    const struct muster_workload *load = n->run->scenario->workload;
    const bool writes = c->step <= WRITE_PROBE;
    const struct muster_doc *command = writes ? load->write : load->read;
    const char *const words[] = {"sh", "-c", command->text, NULL};
    const char *key = operation_of(n->run, c->operation)->key; /* as JSON */
    struct muster_memory m = {0};
    struct muster_doc *overrides = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
    struct muster_doc *env = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
    const char *id = items_id(n->run, writes ? c->operation : c->item, &m);
    if (writes || (!key && c->step != READ_ALL))
        muster_doc_append_text(env, "ID", id, &m);
    c->reply = (struct key_reply){0};
    if (key) {
        c->stray = c->ids = 0;
        if (c->step == WRITE || c->step == READ_KEY)
            (void)snprintf(c->key, sizeof c->key, "%.*s", (int)strlen(key) - 2, key + 1);
        else if (c->step == READ_ABSENT)
            (void)snprintf(c->key, sizeof c->key, "k%d", NEVER_WRITTEN);
        else
            (void)snprintf(c->key, sizeof c->key, "probe%u", c->operation);
        muster_doc_append_text(env, "KEY", c->key, &m);
    }
    muster_doc_append(overrides, "env", env, &m);
    c->quote = (struct service_exit_quote){0};
    c->tail[0] = 0;
    c->has_taken = c->has_printed = false;
    c->printed_twice = 0;
    c->due = native_now() + load->timeout;
    const struct muster_service_command shell = {.word = words, .file = n->config->run.file};
    c->program = muster_is_request(command) ? native_http_start(n, command, env)
                                            : native_launch_as(n, &shell, overrides);
    muster_memory_free(&m);
}

static bool has_written(const struct native_run *run)
{
    const struct muster_op_history *h = muster_history_of(run->world);
    for (uint32_t i = 0; i < h->count; i++)
        if (h->op[i].function != MUSTER_F_READ && h->op[i].type == MUSTER_OP_OK)
            return true;
    return false;
}

/* Null if too many extra writes are open. */
static struct native_item_client *find_client(struct native_node *n, uint32_t client)
{
    const uint32_t usual = n->run->scenario->workload->concurrency;
    if (!n->now.item_clients)
        n->now.item_clients = muster_memory_take(
            &n->run->memory, (usual + EXTRA_WRITES) * sizeof *n->now.item_clients);
    if (!muster_workload_is_extra(n->run->world, client))
        return &n->now.item_clients[client % usual];
    for (uint32_t i = usual; i < usual + EXTRA_WRITES; i++)
        if (!n->now.item_clients[i].operation)
            return &n->now.item_clients[i];
    return NULL;
}

void native_items_begin(struct native_node *n, uint32_t operation)
{
    struct native_run *run = n->run;
    const struct muster_workload *load = run->scenario->workload;
    const struct muster_op *op = operation_of(run, operation);
    if (op->type != MUSTER_OP_INVOKE)
        return; /* the node went down meanwhile */
    struct native_item_client *c = find_client(n, op->client);
    if (!c) {
        items_report(n, &(struct native_item_client){.operation = operation}, "fail", "error",
                     json_string("not sent, because too many extra writes are open"));
        return;
    }
    const struct read_progress earlier = c->earlier;
    const uint32_t read_before = c->read_before;
    *c = (struct native_item_client){.operation = operation,
                                     .item = NEVER_WRITTEN,
                                     .earlier = earlier,
                                     .read_before = read_before};
    if (op->function != MUSTER_F_READ) {
        items_schedule(n, c, WRITE, 0);
        return;
    }
    if (op->final && run->write_error && run->scenario->entry_count == 0 && !has_written(run))
        items_reject(run, load->write,
                     muster_tool_format(&run->memory, "no write succeeded: %s", run->write_error));
    if (op->key) {
        items_schedule(n, c, key_values_first_step(n, c), 0);
        return;
    }
    c->known = operation;
    c->seen = muster_memory_take(&run->memory, (size_t)c->known + 1);
    begin_read(n, c, 0);
}

uint32_t items_count_clients(const struct native_node *n)
{
    return n->now.item_clients ? n->run->scenario->workload->concurrency + EXTRA_WRITES : 0;
}

/* The read of a queue may block while that is empty. */
static void on_timeout(struct native_node *n, struct native_item_client *c)
{
    static const char problem[] = "took longer than `workload.timeout`";
    native_command_kill(n, c->program);
    if (c->step != READ_ALL || !n->run->scenario->workload->consumes) {
        items_report_error(n, c, problem);
        return;
    }
    c->program = 0;
    note_absence(n, c, problem);
    finish_read(n, c, problem);
}

void native_items_tick(struct native_node *n)
{
    for (uint32_t i = 0; i < items_count_clients(n); i++) {
        struct native_item_client *c = &n->now.item_clients[i];
        if (c->operation && c->due <= native_now() && c->program) {
            on_timeout(n, c);
        } else if (c->operation && c->due <= native_now()) {
            start_command(n, c);
        }
        if (c->operation)
            native_wake_at(n->run, c->due);
    }
}

struct native_item_client *items_client_of(const struct native_node *n, int program)
{
    for (uint32_t i = 0; i < items_count_clients(n); i++)
        if (n->now.item_clients[i].operation && n->now.item_clients[i].program == program)
            return &n->now.item_clients[i];
    return NULL;
}

void native_items_ended(struct native_node *n, int program, int status)
{
    if (items_client_of(n, program))
        on_exit_status(n, items_client_of(n, program), status);
}
