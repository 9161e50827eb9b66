/* SPDX-License-Identifier: Apache-2.0 */
/* Maelstrom's protocol: routes the JSON messages that programs print, and translates between a
 * workload's operations and the requests of `lin-kv` and `broadcast`. Operation N comes from the
 * client cN with msg_id N; c0 sends `init` and `topology`. */
#include "sim/hosts/native/native_run.h"

#include "sim/history/workload.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#define INIT_ID            1
#define TOPOLOGY_ID        2
#define KEY_DOES_NOT_EXIST 20

/* An element of run->requests, by operation id. */
struct request {
    const char *type; /* null: it was never sent */
    struct native_node *node;
    bool is_answered;
};

static bool is_broadcast(const struct muster_scenario *s)
{
    return s->workload && s->workload->model.kind == MUSTER_MODEL_SET;
}

/* Takes the value. The caller frees the result. */
static char *to_line(json_t *value)
{
    char *line = json_dumps(value, JSON_COMPACT);
    json_decref(value);
    if (!line)
        muster_memory_short();
    return line;
}

/* ---- to a program ---- */

/* Takes the body. */
static void send_request(struct native_node *n, uint64_t client, uint64_t id, json_t *body)
{
    (void)json_object_set_new(body, "msg_id", json_integer((json_int_t)id));
    char *line =
        to_line(json_pack("{s:I, s:o, s:s, s:o}", "id", (json_int_t)client, "src",
                          json_sprintf("c%" PRIu64, client), "dest", n->name, "body", body));
    native_write_line(n, muster_text_bytes(line));
    free(line);
}

static json_t *node_ids(const struct native_run *run)
{
    json_t *ids = json_array();
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->node[p].config->protocol == MUSTER_SERVICE_MAELSTROM)
            (void)json_array_append_new(ids, json_string(run->node[p].name));
    return ids;
}

/* Maelstrom's default: the neighbors in a square grid. */
static json_t *grid_topology(const struct native_run *run)
{
    json_t *ids = node_ids(run), *topology = json_object();
    const int count = (int)json_array_size(ids);
    int side = 1;
    while (side * side < count)
        side++;
    for (int a = 0; a < count; a++) {
        json_t *neighbors = json_array();
        for (int b = 0; b < count; b++)
            if (abs(a / side - b / side) + abs(a % side - b % side) == 1)
                (void)json_array_append(neighbors, json_array_get(ids, (size_t)b));
        (void)json_object_set_new(topology, json_string_value(json_array_get(ids, (size_t)a)),
                                  neighbors);
    }
    json_decref(ids);
    return topology;
}

void native_maelstrom_start(struct native_node *n)
{
    send_request(n, 0, INIT_ID,
                 json_pack("{s:s, s:s, s:o}", "type", "init", "node_id", n->name, "node_ids",
                           node_ids(n->run)));
}

void native_maelstrom_receive(struct native_node *n, struct muster_bytes line)
{
    if (n->now.is_ready) {
        native_write_line(n, line);
    } else {
        muster_buffer_append(&n->early_messages, line.at, line.size);
        muster_buffer_append(&n->early_messages, "\n", 1);
    }
}

void native_maelstrom_request(struct native_node *n, const struct muster_input *in)
{
    json_t *op = json_loadb((const char *)in->data.at, in->data.size, 0, NULL);
    if (!op)
        muster_memory_short();
    json_t *value = json_object_get(op, "value");
    const char *key = json_string_value(json_object_get(op, "key")); /* "k1" */
    const enum muster_function f =
        muster_model_function(n->run->scenario->workload->model.kind,
                              json_string_value(json_object_get(op, "f")));
    const struct request request = {.type =
                                        f == MUSTER_F_ADD ? "broadcast" : muster_function_names[f],
                                    .node = n};
    json_t *body = json_pack("{s:s}", "type", request.type);
    if (!is_broadcast(n->run->scenario))
        (void)json_object_set_new(body, "key", json_integer(key ? strtol(key + 1, NULL, 10) : 1));
    if (f == MUSTER_F_CAS) {
        (void)json_object_set(body, "from", json_array_get(value, 0));
        (void)json_object_set(body, "to", json_array_get(value, 1));
    } else if (f != MUSTER_F_READ) {
        (void)json_object_set(body, f == MUSTER_F_ADD ? "message" : "value", value);
    }
    struct muster_buffer *all = &n->run->requests;
    while (all->used <= in->tag * sizeof request)
        muster_buffer_append(all, &(struct request){0}, sizeof request);
    memcpy(all->at + in->tag * sizeof request, &request, sizeof request);
    send_request(n, in->tag, in->tag, body);
    json_decref(op);
}

/* ---- from a program: each function returns null, or what is wrong with the message ---- */

static bool is_number(const json_t *value, uint64_t expected)
{
    return json_is_number(value) && !(json_number_value(value) < (double)expected) &&
           !(json_number_value(value) > (double)expected);
}

static const char *on_setup_reply(struct native_node *n, const char *type, const json_t *body)
{
    const bool is_init = strcmp(type, "init_ok") == 0;
    if (!is_init && strcmp(type, "topology_ok") != 0)
        return "c0 expects only init_ok and topology_ok; reply to the 'src' of each request";
    if (!is_number(json_object_get(body, "in_reply_to"), is_init ? INIT_ID : TOPOLOGY_ID))
        return "'in_reply_to' is not the request's msg_id";
    if (is_init && is_broadcast(n->run->scenario)) {
        send_request(n, 0, TOPOLOGY_ID,
                     json_pack("{s:s, s:o}", "type", "topology", "topology",
                               grid_topology(n->run)));
        return NULL;
    }
    native_set_ready(n);
    if (n->early_messages.used > 0)
        (void)muster_supervisor_input((int)n->index, n->now.program, n->early_messages.at,
                                      n->early_messages.used);
    n->early_messages.used = 0;
    return NULL;
}

static const char *outcome_of_error(const json_t *code, bool reads_key)
{
    static const uint8_t definite[] = {1, 10, 11, 12, 14, KEY_DOES_NOT_EXIST, 21, 22, 30};
    if (reads_key && is_number(code, KEY_DOES_NOT_EXIST))
        return "ok"; /* or a store that forgets every write would pass */
    for (size_t i = 0; i < sizeof definite; i++)
        if (is_number(code, definite[i]))
            return "fail";
    return "info";
}

static const char *on_reply(struct native_run *run, uint64_t id, const char *type, json_t *body)
{
    struct request *all = (void *)run->requests.at;
    if (id >= run->requests.used / sizeof *all || !all[id].type)
        return "'dest' is no client that has sent a request";
    /* Like Maelstrom's clients, wait for the first reply and ignore other messages. */
    const json_t *answers = json_object_get(body, "in_reply_to");
    if (all[id].is_answered || (!answers && !strstr(type, "_ok")))
        return NULL;
    if (!is_number(answers, id))
        return "'in_reply_to' is not the request's msg_id";
    const bool reads = strcmp(all[id].type, "read") == 0, broadcast = is_broadcast(run->scenario);
    const char *outcome = "ok";
    json_t *value = NULL, *error = NULL;
    char expected[sizeof "broadcast_ok"];
    (void)snprintf(expected, sizeof expected, "%s_ok", all[id].type);
    if (strcmp(type, "error") == 0) {
        json_t *code = json_object_get(body, "code"), *text = json_object_get(body, "text");
        if (!json_is_number(code))
            return "an error needs a 'code'";
        outcome = outcome_of_error(code, reads && !broadcast);
        error = text ? text : code;
    } else if (strcmp(type, expected) != 0) {
        return "the type of a reply is 'error', or that of the request with '_ok'";
    } else if (reads) {
        value = json_object_get(body, broadcast ? "messages" : "value");
        if (!value)
            return broadcast ? "read_ok needs 'messages'" : "read_ok needs 'value'";
    }
    /* Go writes an empty slice as null, which Maelstrom accepts. */
    value = broadcast && json_is_null(value) ? json_array() : json_incref(value);
    char *report = to_line(json_pack("{s:I, s:s, s:o*, s:O*}", "id", (json_int_t)id, "type",
                                     outcome, "value", value, "error", error));
    all[id].is_answered = true;
    native_report(all[id].node, report);
    free(report);
    return NULL;
}

static bool is_client_name(const char *name, uint64_t *ret_number)
{
    return name[0] == 'c' && muster_text_parse_u64(muster_text_bytes(name + 1), ret_number) == 0;
}

static const char *route(struct native_node *n, json_t *message, const char *line)
{
    struct native_run *run = n->run;
    const char *source, *dest;
    json_t *body;
    uint64_t client;
    if (json_unpack(message, "{s:s, s:s, s:o}", "src", &source, "dest", &dest, "body", &body) != 0)
        return "expected JSON with 'src', 'dest' and 'body'; write logs to standard error";
    if (is_client_name(dest, &client)) {
        const char *type = json_string_value(json_object_get(body, "type"));
        if (!type)
            return "a reply needs a 'type'";
        return client == 0 ? on_setup_reply(n, type, body) : on_reply(run, client, type, body);
    }
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        if (strcmp(run->node[p].name, dest) == 0 &&
            run->node[p].config->protocol == MUSTER_SERVICE_MAELSTROM) {
            muster_outside_advance(run->world, native_now());
            muster_outside_send(run->world, n->index, p, muster_text_bytes(line));
            return NULL;
        }
    }
    return "'dest' is no node (services such as seq-kv are not provided)";
}

void native_maelstrom_printed(struct native_node *n, const char *line)
{
    json_error_t error;
    json_t *message = native_parse_json(line, &error);
    const char *problem = route(n, message, line);
    if (problem)
        native_fail_with(n, EVIDENCE(INVALID_OUTPUT, .quote = line),
                         "invalid Maelstrom message from %s: %s: %s", n->name, problem, line);
    json_decref(message);
}

/* ---- scenarios ---- */

bool native_uses_maelstrom(const struct muster_scenario *s)
{
    for (uint32_t i = 0; muster_service_config_at(s, i); i++)
        if (muster_service_config_at(s, i)->protocol == MUSTER_SERVICE_MAELSTROM)
            return true;
    return false;
}

void native_maelstrom_validate(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    const struct muster_mark cluster = muster_doc_get(s->root, "cluster")->mark;
    const struct muster_workload *load = s->workload;
    bool has_clients = false;
    for (uint32_t p = 0; p < s->members; p++) {
        uint64_t number;
        if (is_client_name(s->names[p], &number))
            muster_refuse(d, cluster, "'%s' is the name of a Maelstrom client; rename the node",
                          s->names[p]);
        has_clients |= load && load->is_client[p];
    }
    if (!has_clients || load->weight[MUSTER_F_APPEND] || load->weight[MUSTER_F_DELETE] ||
        !(is_broadcast(s) || load->model.kind == MUSTER_MODEL_KV ||
          load->model.kind == MUSTER_MODEL_REGISTER))
        muster_refuse(d, load ? load->mark : cluster,
                      "'protocol: maelstrom' needs workload: {model: kv, clients: all} for lin-kv "
                      "(read, write and cas), or {model: set, clients: all} for broadcast");
}
