/* SPDX-License-Identifier: Apache-2.0 */
/* See native_http.h. A request acts only in its node's tick, so it waits while the node is paused
 * or slow, as a process would. */
#include "sim/hosts/native/native_run.h"

#include "config/yaml/fields.h"
#include "config/yaml/inert_text.h"
#include "sim/document/document_parts.h"
#include "sim/history/http_request.h"
#include "sim/history/uri_reference.h"
#include "sim/history/workload.h"
#include "sim/hosts/command/child.h"
#include "sim/hosts/command/config/command_variables.h"
#include "sim/hosts/native/load/native_destination.h"
#include "sim/match/pattern.h"
#include "sim/os/external_tool.h"
#include "sim/scenario/stored/credentials.h"
#include "sim/supervisor/clients.h"
#include "sim/supervisor/line_ends.h"
#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"
#include "trace/clue_topics.h"

#include <string.h>

#define FIRST_NUMBER  (1 << 30) /* above all virtual pids */
#define FAILED        (1 << 8)  /* a wait status */
#define REDIRECTS_MAX 5
#define BODY_MAX      ((size_t)16 << 20)
#define QUOTED_MAX    100 /* bytes of a body or a URL in a message */
#define ID_FORMAT     "request%dx" /* unlike an item, which `read` would find unexpected */
#define BLANKS        " \t\n"
#define NAME_CHARS    "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

#define TEXT(r, ...) muster_tool_format(&(r)->memory, __VA_ARGS__)

enum { MOVED = 301, FOUND, SEE_OTHER, TEMPORARY_REDIRECT = 307, PERMANENT_REDIRECT };

struct native_request {
    struct native_http http; /* first, so that one pointer serves for both */
    struct native_request *next;
    struct muster_memory memory; /* holds this struct, and all that it points to */
    int number;
    const char *method;
    const struct muster_doc *headers; /* those that are stated */
    const char *body;                 /* null: none */
    bool has_dropped_body;            /* a redirect has turned it into a GET */
    const char *credentials;          /* of the URL's login, in base64; null: none */
    const char *reply;                /* the text of `pattern`; null: any body will do */
    struct muster_pattern pattern;
    const char *item;  /* the id that it writes; null unless it is `workload.write` */
    const char *route; /* the redirects so far, in words */
    struct muster_url url;
    struct muster_supervisor_addresses addresses;
    uint32_t tried, redirects;
    struct native_destination first; /* before any redirect */
    bool is_elsewhere;               /* a redirect has led to another service */
    muster_time due; /* of its next step; MUSTER_NEVER: it waits for the network */
    bool has_sent;
    char *output;
    size_t used, size;
    bool after_return;
};

/* A successful `workload.write`. It lives in the run's memory. */
struct native_acknowledgment {
    struct native_acknowledgment *next;
    const char *item, *sentence;
};

/* ---- its texts ---- */

/* Also replaces $NAME and ${NAME}, as the shell of a command would. */
static const char *expand(struct service_environment *e, const char *text)
{
    const char *done = "";
    for (const char *at; (at = strchr(text, '$'));) {
        const bool is_braced = at[1] == '{';
        const char *name = at + 1 + is_braced;
        const size_t size = strspn(name, NAME_CHARS);
        const char *value = service_environment_get(e, muster_memory_copy(&e->memory, name, size));
        const bool is_known = value && (!is_braced || name[size] == '}');
        done = muster_tool_format(&e->memory, "%s%.*s%s", done, (int)(at - text), text,
                                  is_known ? value : "$");
        text = is_known ? name + size + is_braced : at + 1;
    }
    return service_expand(e, muster_tool_format(&e->memory, "%s%s", done, text));
}

static void fill_environment(struct service_environment *e, const struct native_node *n,
                             const struct muster_doc *env)
{
    service_environment_set(e, "ID",
                            muster_tool_format(&e->memory, ID_FORMAT, n->run->requests_started));
    service_environment_set(e, "MUSTER_ADDRESS", muster_supervisor_address((int)n->index));
    service_environment_set(e, "PORT", muster_tool_format(&e->memory, "%u", native_port(n)));
    service_environment_finish(e, n->run->scenario, n->config, n->index);
    for (const struct muster_doc *one = env ? env->first : NULL; one; one = one->next)
        service_environment_set(e, one->key, one->text);
}

static const struct muster_doc *expand_headers(struct native_request *r,
                                               const struct muster_doc *stated,
                                               struct service_environment *e)
{
    struct muster_doc *headers = muster_doc_collection(MUSTER_NODE_MAPPING, &r->memory);
    for (const struct muster_doc *one = stated ? stated->first : NULL; one; one = one->next)
        muster_doc_append_text(headers, one->key, expand(e, one->text), &r->memory);
    return headers;
}

/* For a message: in quotes, and without the login, whatever its scheme is. */
static const char *shown_url(struct native_request *r, const char *url)
{
    const char *login, *slashes = strstr(url, "://");
    const int scheme = slashes && slashes < strchr(url, '/') ? (int)(slashes + 3 - url) : 0;
    const char *rest = muster_url_split_login(url + scheme, &login, &r->memory);
    return TEXT(r, "'%.*s'", QUOTED_MAX, TEXT(r, "%.*s%s", scheme, url, rest));
}

/* Returns null, or what is wrong. A variable in a login may hold any character, so the login is
 * taken out first. */
static const char *set_url(struct native_request *r, const char *text,
                           struct service_environment *e)
{
    const char *login, *url = expand(e, muster_url_split_login(text, &login, &e->memory));
    const char *problem = muster_url_parse(&r->url, url, &r->memory);
    if (problem)
        return TEXT(r, "cannot request %s: %s", shown_url(r, url), problem);
    if (login)
        login = expand(e, muster_percent_decode(login, &e->memory));
    else if (r->url.login)
        login = muster_percent_decode(r->url.login, &e->memory);
    r->credentials = login ? muster_basic_credentials(login, &r->memory) : NULL;
    return NULL;
}

/* Returns null, or what is wrong. */
static const char *set_reply(struct native_request *r, const struct muster_doc *reply,
                             struct service_environment *e)
{
    if (!reply)
        return NULL;
    const char *text = TEXT(r, "%s", expand(e, reply->text));
    if (!muster_pattern_compile(&r->pattern, text))
        return TEXT(r, "with its variables, the `reply` '%.60s' is not a valid regular "
                       "expression: %s", reply->text, r->pattern.error);
    r->reply = text;
    return NULL;
}

/* RFC 9110, section 15.4: the headers that describe a body are dropped with it, and credentials
 * stay with their service. */
static bool is_dropped(const struct native_request *r, const struct muster_doc *header)
{
    const char *name = header->key;
    if (r->is_elsewhere && (muster_names_credential(name) ||
                            muster_redaction_finds(r->http.node->run->scenario->redaction,
                                                   header->text, strlen(header->text))))
        return true;
    return r->has_dropped_body && (strncasecmp(name, "Content-", strlen("Content-")) == 0 ||
                                   strcasecmp(name, "Transfer-Encoding") == 0);
}

/* Null if the header is not stated. */
static const char *stated_value(const struct native_request *r, const char *name)
{
    for (const struct muster_doc *one = r->headers->first; one; one = one->next)
        if (strcasecmp(one->key, name) == 0 && !is_dropped(r, one))
            return one->text;
    return NULL;
}

/* A stated header replaces muster's own. value: null if there is none. */
static const char *own_header(struct native_request *r, const char *name, const char *value)
{
    return value && !stated_value(r, name) ? TEXT(r, "%s: %s\r\n", name, value) : "";
}

static const char *stated_headers(struct native_request *r)
{
    const char *text = "";
    for (const struct muster_doc *one = r->headers->first; one; one = one->next)
        if (!is_dropped(r, one))
            text = TEXT(r, "%s%s: %s\r\n", text, one->key, one->text);
    return text;
}

static const char *type_of(const char *body)
{
    if (!body)
        return NULL;
    return body[0] == '{' || body[0] == '[' ? "application/json"
                                            : "application/x-www-form-urlencoded";
}

static const char *request_text(struct native_request *r)
{
    const char *body = r->body ? r->body : "", *length = NULL;
    const char *encoding = stated_value(r, "Transfer-Encoding");
    if (encoding && strcasestr(encoding, "chunked"))
        body = body[0] ? TEXT(r, "%zx\r\n%s\r\n0\r\n\r\n", strlen(body), body) : "0\r\n\r\n";
    else if (r->body || r->method[0] == 'P') /* POST, PUT and PATCH */
        length = TEXT(r, "%zu", strlen(body));
    const char *login = r->credentials ? TEXT(r, "Basic %s", r->credentials) : NULL;
    return TEXT(r, "%s %s HTTP/1.1\r\n%s%s%s%s%s%s%s\r\n%s", r->method, r->url.target,
                own_header(r, "Host", r->url.authority), own_header(r, "Authorization", login),
                stated_headers(r), own_header(r, "Accept", "*/*"),
                own_header(r, "Content-Type", type_of(r->body)),
                own_header(r, "Content-Length", length), own_header(r, "Connection", "close"),
                body);
}

/* ---- its steps ---- */

static void act_at(struct native_request *r, muster_time at)
{
    const struct native_node *n = r->http.node;
    r->due = muster_time_min(r->due, at + n->run->world->process[n->index].slow);
    native_wake_at(n->run, r->due);
}

static void on_change(struct native_http *x)
{
    struct native_request *r = (struct native_request *)x;
    if (!r->has_sent || x->is_closed || x->response.stage >= RESPONSE_COMPLETE ||
        r->used > BODY_MAX)
        act_at(r, native_now());
}

static void on_body(void *cookie, const char *data, size_t size)
{
    struct native_request *r = cookie;
    if (r->used > BODY_MAX)
        return;
    if (r->used + size >= r->size) {
        r->size = 2 * (r->used + size) + 1;
        char *larger = muster_memory_take(&r->memory, r->size);
        r->output = r->used ? memcpy(larger, r->output, r->used) : larger;
    }
    for (size_t i = 0; i < size; i++) { /* as in a program's output */
        const bool is_empty = r->used == 0 || r->output[r->used - 1] == '\n';
        if (muster_line_ends(data[i], is_empty, &r->after_return))
            r->output[r->used++] = '\n';
        else if (muster_line_keeps(data[i]))
            r->output[r->used++] = data[i];
    }
    r->output[r->used] = 0;
}

static void look_up(struct native_request *r)
{
    r->addresses = muster_supervisor_resolve((int)r->http.node->index, r->url.host);
    r->tried = 0;
    act_at(r, (muster_time)r->addresses.due);
}

static bool has_method(const struct native_request *r, const char *method)
{
    return strcmp(r->method, method) == 0;
}

static void connect_next(struct native_request *r)
{
    struct native_node *n = r->http.node;
    const struct native_destination to =
        native_destination_of(n, r->addresses.host[r->tried], r->url.port);
    if (r->redirects == 0)
        r->first = to;
    r->is_elsewhere = !native_is_one_service(n->run, r->first, to);
    native_http_close(&r->http);
    r->http = (struct native_http){.node = n, .on_change = on_change, .on_body = on_body};
    r->http.response.is_of_head = has_method(r, "HEAD");
    r->has_sent = false;
    r->used = 0;
    r->http.connection = muster_supervisor_connect_client(
        (int)n->index, &r->addresses, r->tried++, r->url.port, &native_http_endpoint, r);
}

static void free_request(struct native_request *r)
{
    struct muster_memory memory = r->memory;
    if (r->reply)
        muster_pattern_free(&r->pattern);
    muster_memory_free(&memory);
}

static void remove_request(struct native_request *r)
{
    struct native_request **link = &r->http.node->now.requests;
    while (*link != r)
        link = &(*link)->next;
    *link = r->next;
    native_http_close(&r->http);
}

static void print(const struct native_request *r, enum muster_supervisor_stream stream,
                  const char *line)
{
    const struct native_node *n = r->http.node;
    native_on_event(n->run, &(struct muster_supervisor_event){
                                MUSTER_SV_PRINTED, (int64_t)native_now(), (int)n->index,
                                .data = line, .size = strlen(line), .output = {r->number, stream}});
}

/* A colon and the first line of the body; empty if there is no body. A secret that is cut short
 * is masked only before an ellipsis. */
static const char *quote_first_line(struct native_request *r)
{
    if (r->used == 0)
        return "";
    const size_t size = strcspn(r->output, "\n");
    return size <= QUOTED_MAX ? TEXT(r, ": %.*s", (int)size, r->output)
                              : TEXT(r, ": %.*s...", QUOTED_MAX, r->output);
}

/* The redirects, the status and the start of the body, on one line. */
static const char *describe_reply(struct native_request *r)
{
    char start[QUOTED_MAX + 1] = "";
    const char *at = r->used > 0 ? r->output : "";
    at += strspn(at, BLANKS);
    for (size_t size = 0; size < QUOTED_MAX && at[strspn(at, BLANKS)]; size++) {
        const size_t blanks = strspn(at, BLANKS);
        start[size] = (char)(blanks ? ' ' : *at);
        at += blanks ? blanks : 1;
    }
    return TEXT(r, "%sHTTP status %u%s%s%s", r->route, r->http.response.status,
                start[0] ? ": " : " without a body", start, at[strspn(at, BLANKS)] ? "..." : "");
}

static void keep_acknowledgment(struct native_request *r)
{
    struct native_run *run = r->http.node->run;
    struct native_acknowledgment *a = muster_memory_take(&run->memory, sizeof *a);
    const bool is_in_doubt = r->has_dropped_body && !r->reply;
    char *sentence = muster_tool_format(
        &run->memory, "%s was acknowledged by %s%s", r->item, describe_reply(r),
        is_in_doubt ? "; if that means an error, give `write` a `reply` that only a success has"
                    : "");
    muster_inert_comment(sentence);
    *a = (struct native_acknowledgment){
        run->acknowledgments, muster_memory_copy(&run->memory, r->item, strlen(r->item)), sentence};
    run->acknowledgments = a;
}

/* Also frees the request. problem: null for a success. */
static void finish(struct native_request *r, const char *problem)
{
    struct native_node *n = r->http.node;
    const int status = problem ? FAILED : 0;
    remove_request(r);
    if (problem)
        print(r, MUSTER_STREAM_STDERR, TEXT(r, "%s%s", problem, quote_first_line(r)));
    else if (r->item)
        keep_acknowledgment(r);
    char *rest = r->used > 0 && !problem ? r->output : NULL;
    for (const char *line; (line = strsep(&rest, "\n"));)
        if (line[0])
            print(r, MUSTER_STREAM_STDOUT, line);
    native_items_ended(n, r->number, status);
    native_exec_ended(n, r->number, status);
    free_request(r);
}

/* Unlike curl, this does not turn a write into a GET after 301, which reports no result. */
static bool is_redirected(const struct native_request *r)
{
    const unsigned status = r->http.response.status;
    if (!r->http.response.location[0])
        return false;
    if (status == MOVED)
        return has_method(r, "GET") || has_method(r, "HEAD");
    return status == FOUND || status == SEE_OTHER || status == TEMPORARY_REDIRECT ||
           status == PERMANENT_REDIRECT;
}

/* Returns null, or why the request cannot go there. */
static const char *move_to(struct native_request *r, const char *url)
{
    const struct muster_url from = r->url;
    if (r->http.response.is_location_cut)
        return "that is longer than 8 kB";
    if (r->redirects++ == REDIRECTS_MAX)
        return "that is the sixth redirect";
    if (strncmp(url, "http://", strlen("http://")) != 0)
        return "only plain HTTP needs no process; use a command such as curl";
    if (muster_url_parse(&r->url, url, &r->memory))
        return "expected http://HOST:PORT/PATH";
    if (r->url.login)
        r->credentials = muster_basic_credentials(muster_percent_decode(r->url.login, &r->memory),
                                                  &r->memory);
    else if (strcasecmp(from.host, r->url.host) != 0 || from.port != r->url.port)
        r->credentials = NULL;
    return NULL;
}

/* A follower may send a client to its leader. As in browsers, only 307 and 308 repeat a write. */
static void follow_redirect(struct native_request *r)
{
    const struct http_response *x = &r->http.response;
    const char *base = TEXT(r, "http://%s%s", r->url.authority, r->url.target);
    const char *url = muster_uri_resolve(base, x->location, &r->memory);
    const char *redirect = TEXT(r, "HTTP status %u to %s", x->status, shown_url(r, url));
    const char *problem = move_to(r, url);
    r->used = 0;
    if (problem) {
        finish(r, TEXT(r, "%s: %s", redirect, problem));
        return;
    }
    r->route = TEXT(r, "%s%s, then ", r->route, redirect);
    if (x->status <= SEE_OTHER && !has_method(r, "HEAD")) {
        r->method = "GET";
        r->body = NULL;
        r->has_dropped_body = true;
    }
    native_http_close(&r->http);
    look_up(r);
}

/* An empty body is one empty line. */
static bool has_stated_reply(struct native_request *r)
{
    char *rest = muster_memory_copy(&r->memory, r->output, r->used);
    for (const char *line; (line = strsep(&rest, "\n"));) {
        if (muster_pattern_first(&r->pattern, line))
            return true;
        if (rest && !rest[0])
            break;
    }
    return false;
}

static void take_response(struct native_request *r)
{
    const unsigned status = r->http.response.status;
    if (is_redirected(r)) {
        follow_redirect(r);
    } else if (status / 100 != 2) {
        finish(r, TEXT(r, "HTTP status %u", status));
    } else if (r->reply && !has_stated_reply(r)) {
        const char *problem = TEXT(r, "the reply lacks '%.60s%s'; it is %s", r->reply,
                                   strlen(r->reply) > 60 ? "..." : "", describe_reply(r));
        r->used = 0;
        finish(r, problem);
    } else {
        finish(r, NULL);
    }
}

static void step(struct native_request *r)
{
    const struct native_http *x = &r->http;
    r->due = MUSTER_NEVER;
    if (r->addresses.count == 0) {
        finish(r, TEXT(r, "cannot resolve '%s'", r->url.host));
    } else if (!x->connection || (!x->is_open && x->is_closed && r->tried < r->addresses.count)) {
        connect_next(r);
    } else if (r->used > BODY_MAX) {
        finish(r, "the response is larger than 16 MiB");
    } else if (x->response.stage == RESPONSE_COMPLETE) {
        take_response(r);
    } else if (x->response.stage == RESPONSE_MALFORMED) {
        finish(r, TEXT(r, "the response is not valid HTTP: %s",
                       x->response.flaw ? x->response.flaw : x->response.status_line));
    } else if (x->is_closed) {
        finish(r, TEXT(r, "%s %s: %s", x->is_open ? "no whole response from" : "cannot reach",
                       r->url.authority, x->error ? strerror(x->error) : "it has closed"));
    } else if (x->is_open && !r->has_sent) {
        const char *text = request_text(r);
        r->has_sent = true;
        muster_supervisor_send(x->connection, text, strlen(text));
    }
}

/* ---- as a command ---- */

/* With a variable in braces, which is no pattern, only the run can tell. */
void native_http_validate(const struct muster_doc *command, struct muster_diagnostics *d)
{
    const struct muster_doc *reply =
        muster_is_request(command) ? muster_field_value(command, "reply") : NULL;
    struct muster_pattern compiled;
    char text[MUSTER_PATTERN_MAX + 1];
    if (!reply || muster_doc_text(reply, text, sizeof text, d) != 0 || strstr(text, "${"))
        return;
    if (strchr(text, '\n'))
        muster_refuse(d, reply->mark, "a pattern matches within one line; remove the line break");
    else if (muster_pattern_compile(&compiled, text))
        muster_pattern_free(&compiled);
    else
        muster_refuse(d, reply->mark, "'%.60s' is not a valid regular expression: %s", text,
                      compiled.error);
}

int native_http_start(struct native_node *n, const struct muster_doc *request,
                      const struct muster_doc *env)
{
    const struct muster_workload *load = n->run->scenario->workload;
    const int number = FIRST_NUMBER + n->run->requests_started++ % FIRST_NUMBER;
    struct muster_memory memory = {0};
    struct native_request *r = muster_memory_take(&memory, sizeof *r);
    struct service_environment e = {0};
    *r = (struct native_request){.http.node = n,
                                 .next = n->now.requests,
                                 .memory = memory,
                                 .number = number,
                                 .method = muster_request_method(request),
                                 .route = "",
                                 .due = MUSTER_NEVER};
    n->now.requests = r;
    fill_environment(&e, n, env);
    if (service_mentions_variable(request, "KEY") && !service_environment_get(&e, "KEY"))
        muster_warn_unless(n->run->world, false,
                           "a request sends $KEY as text; only `write` and `read` get a key, if "
                           "both use it. Use $ID, or set KEY in the node's `env`");
    if (load && request == load->write)
        r->item = TEXT(r, "%s", service_environment_get(&e, "ID"));
    const char *body = muster_request_body(request, &e.memory);
    r->body = body ? TEXT(r, "%s", expand(&e, body)) : NULL;
    r->headers = expand_headers(r, muster_field_value(request, "headers"), &e);
    const char *problem = set_url(r, muster_doc_get(request, "url")->text, &e);
    if (!problem)
        problem = set_reply(r, muster_field_value(request, "reply"), &e);
    if (problem)
        native_fail(n, "%s", problem);
    else
        look_up(r);
    muster_memory_free(&e.memory);
    return number;
}

void native_http_tick(struct native_node *n)
{
    for (struct native_request *r = n->now.requests; r;) {
        const bool is_due = r->due <= native_now();
        if (is_due)
            step(r); /* which can start and end others */
        else
            native_wake_at(n->run, r->due);
        r = is_due ? n->now.requests : r->next;
    }
}

void native_http_cancel(struct native_node *n)
{
    for (struct native_request *r = n->now.requests; r; r = r->next)
        native_http_close(&r->http);
    native_http_forget(n);
}

void native_http_forget(struct native_node *n)
{
    for (struct native_request *r; (r = n->now.requests);) {
        n->now.requests = r->next;
        free_request(r);
    }
}

void native_http_explain_loss(struct native_node *n, const char *id)
{
    const struct native_acknowledgment *a = n->run->acknowledgments;
    while (a && strcmp(a->item, id) != 0)
        a = a->next;
    if (a)
        native_clue(n, MUSTER_CLUE_REPLY, a->sentence);
}

void native_command_kill(struct native_node *n, int program)
{
    struct native_request *r = n->now.requests;
    while (r && r->number != program)
        r = r->next;
    if (r) {
        remove_request(r);
        free_request(r);
    } else if (program < FIRST_NUMBER) {
        muster_supervisor_kill_program((int)n->index, program);
    }
}

const char *native_command_end(int program, int status, char *room)
{
    return program < FIRST_NUMBER ? child_end(status, room) : "failed";
}
