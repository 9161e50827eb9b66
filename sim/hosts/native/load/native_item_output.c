/* SPDX-License-Identifier: Apache-2.0 */
/* Takes in what `write` and `read` print and receive: see native_items.h. */
#include "sim/hosts/native/load/native_items.h"

#include "sim/history/op_recorder.h"
#include "sim/history/operations.h"
#include "sim/history/workload.h"
#include "sim/supervisor/line_ends.h"
#include "sim/supervisor/node_files.h"

#include <stdio.h>
#include <stdlib.h>

#define DIGITS_MAX  9
#define LINE_PART   (MUSTER_LINE_MAX + 1) /* bytes; such a line may continue in the next event */
#define HTTP_STATUS "HTTP status " /* how a request begins to print such a failure */

/* It is out of the queue, even if the command fails later. Returns whether that is new. */
static bool deliver(struct native_run *run, uint32_t number)
{
    struct native_item *item = items_get(run, number);
    const bool is_new = !item->is_delivered;
    item->is_delivered = true;
    return is_new;
}

/* "No such key: k2" is the same reply as "No such key: k0". */
static void add_to_reply(struct native_item_client *c, const char *line)
{
    struct key_reply *r = &c->reply;
    for (const char *key; (key = strstr(line, c->key)); line = key + strlen(c->key)) {
        muster_digest_bytes(&r->output, line, (size_t)(key - line));
        r->echoed += strlen(c->key);
    }
    muster_digest_bytes(&r->output, line, strlen(line));
}

/* The command has printed the id of an operation. muster sends each id once, except that of a read,
 * which is what its test writes store. */
static void see_id(struct native_run *run, struct native_item_client *c, uint32_t number)
{
    const bool is_again = c->step == READ_ALL ? c->seen[number] & ITEM_PRINTED : c->has_printed;
    if (is_again && run->scenario->workload->lists_once && !c->printed_twice && number > 0 &&
        muster_history_of(run->world)->op[number - 1].function == MUSTER_F_ADD)
        c->printed_twice = number;
    c->seen[number] |= ITEM_PRINTED;
    c->has_printed = true;
}

/* A large item that has been cut short or changed is not there. rest: the line from its id on. */
static bool is_whole(struct native_run *run, uint32_t number, const char *rest, bool may_continue)
{
    if (number > muster_history_of(run->world)->count || items_get(run, number)->size == 0)
        return true;
    struct muster_memory m = {0};
    const char *id = items_id(run, number, &m);
    const bool is_same = strncasecmp(rest, id, strnlen(may_continue ? rest : id, strlen(id))) == 0;
    muster_memory_free(&m);
    return is_same;
}

/* seam: if not null, only an id that has characters both before and from there counts. */
static void find_ids(struct native_run *run, struct native_item_client *c, const char *text,
                     const char *seam)
{
    const bool may_continue = seam || strnlen(text, LINE_PART) == LINE_PART;
    while ((text = strcasestr(text, MUSTER_ITEM_PREFIX))) {
        const char *start = text;
        text += strlen(MUSTER_ITEM_PREFIX);
        const size_t digits = strspn(text, "0123456789");
        if (digits == 0 || digits > DIGITS_MAX || (text[0] == '0' && digits > 1) ||
            strncasecmp(text + digits, MUSTER_ITEM_SUFFIX, strlen(MUSTER_ITEM_SUFFIX)) != 0)
            continue;
        if (seam && (start >= seam || text + digits + strlen(MUSTER_ITEM_SUFFIX) <= seam))
            continue;
        const uint32_t number = (uint32_t)strtoul(text, NULL, 10);
        if (c->step >= READ_KEY) {
            c->ids += number != c->stray;
            c->stray = number;
            continue;
        }
        if (!is_whole(run, number, start, may_continue))
            continue;
        if (c->step != READ_ALL && number != c->item && number <= c->known)
            continue; /* a client whose replies are out of step prints other items */
        if (run->scenario->workload->consumes && number <= muster_history_of(run->world)->count)
            c->has_taken |= deliver(run, number);
        if (number <= c->known)
            see_id(run, c, number);
        else if (number > c->stray)
            c->stray = number;
    }
}

static void on_line(struct native_run *run, struct native_item_client *c,
                    const struct muster_supervisor_event *e)
{
    char seam[2 * sizeof c->tail];
    service_exit_quote_add(&c->quote, e->data, native_now());
    if (c->reply.lines++ == 0 && strncmp(e->data, HTTP_STATUS, strlen(HTTP_STATUS)) == 0)
        c->reply.http_status = (uint32_t)strtoul(e->data + strlen(HTTP_STATUS), NULL, 10);
    if (c->step >= READ_KEY)
        add_to_reply(c, e->data);
    if (e->output.stream != MUSTER_STREAM_STDOUT || c->step <= WRITE_PROBE)
        return;
    (void)snprintf(seam, sizeof seam, "%s%.*s", c->tail, (int)sizeof c->tail, e->data);
    if (c->tail[0])
        find_ids(run, c, seam, seam + strlen(c->tail));
    find_ids(run, c, e->data, nullptr);
    c->tail[0] = 0;
    if (e->size >= LINE_PART)
        memcpy(c->tail, e->data + e->size + 1 - sizeof c->tail, sizeof c->tail);
}

/* Only the size counts: the data in an event is cut as the trace demands. */
static void on_traffic(const struct native_node *n, const struct muster_supervisor_event *e)
{
    for (uint32_t i = 0; i < items_count_clients(n); i++) {
        struct native_item_client *c = &n->now.item_clients[i];
        uint64_t *slot = &c->connections[e->net.connection % NATIVE_COMMAND_CONNECTIONS];
        if (c->operation && e->kind == MUSTER_SV_SENT && e->net.peer != MUSTER_SUPERVISOR_DNS) {
            const uint32_t server = (uint32_t)e->net.peer + 1;
            const bool is_remote = e->net.peer >= 0 && e->net.peer != e->node;
            c->server = is_remote && (!c->server || c->server == server) ? server : SEVERAL_SERVERS;
        }
        if (!c->operation || !c->program || c->step < READ_KEY)
            continue;
        if (e->kind == MUSTER_SV_RECEIVED && *slot == e->net.connection)
            c->reply.received += e->net.size;
        else if (e->thread && muster_supervisor_program_of(e->node, e->thread) == c->program)
            *slot = e->net.connection;
    }
}

void native_items_see(struct native_run *run, const struct muster_supervisor_event *e)
{
    if ((uint32_t)e->node >= run->scenario->members)
        return;
    const struct native_node *n = &run->node[e->node];
    if (e->kind == MUSTER_SV_PRINTED && items_client_of(n, e->output.program))
        on_line(run, items_client_of(n, e->output.program), e);
    else if ((e->kind == MUSTER_SV_SENT || e->kind == MUSTER_SV_RECEIVED) && e->net.is_client)
        on_traffic(n, e);
}
