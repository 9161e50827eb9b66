/* SPDX-License-Identifier: Apache-2.0 */
/* Decides what a request asks for, and whether its client may ask that: see routes.h. */
#include "live/admin/routes.h"

#include "config/daemon/admin_config.h"
#include "config/diagnostics.h"
#include "core/base/text.h"

#include <stdio.h>
#include <strings.h>

#define WAIT_USUAL_S 30
#define WAIT_MOST_S  300
#define ROWS_USUAL   50
#define ROWS_MOST    1000

/* Load balancers and supervisors ask these, and cannot keep a secret. */
static bool is_probe(enum admin_route route)
{
    return route == ADMIN_LIVEZ || route == ADMIN_READYZ || route == ADMIN_LEADER;
}

/* ---- access ---- */

static bool has_token(struct admin_access *access, const char *authorization)
{
    static const char scheme[] = "Bearer ";
    char why[1]; /* a client must not learn why, and a file without a token lets nobody in */
    const muster_time now = muster_live_clock();
    if (now >= muster_time_add(access->read_at, MUSTER_SECOND)) {
        (void)muster_token_read(&access->token, access->token_file, why, sizeof why);
        access->read_at = now;
    }
    return authorization && strncasecmp(authorization, scheme, sizeof scheme - 1) == 0 &&
           muster_token_matches(&access->token, authorization + sizeof scheme - 1);
}

static bool is_loopback(const char *host)
{
    union muster_admin_address address;
    bool has_port;
    return muster_admin_address_parse(host, &address, &has_port) &&
           muster_admin_address_is_loopback(&address);
}

/* A page in a browser can send requests to a loopback port. The browser then names the page in
 * Origin, or, if the page's own name was made to point here, in Host. */
static void check_access(struct admin_request *r, const struct admin_request_head *head,
                         struct admin_access *access)
{
    if (!access->is_tcp)
        return;
    /* A scraper must not hold a token that can run actions. */
    if (access->token_file && r->route != ADMIN_METRICS && !has_token(access, head->authorization))
        admin_request_fail(r, 401, "unauthorized",
                           "send the token of the API's token_file as 'Authorization: Bearer …'");
    else if (!access->token_file && (head->origin || (head->host && !is_loopback(head->host))))
        admin_request_fail(r, 403, "forbidden",
                           "without a token_file the API takes no request with an Origin, nor for "
                           "a Host other than localhost or a loopback address");
    else if (!access->token_file && r->route < ADMIN_ROUTE_COUNT &&
             admin_route_is_command(r->route))
        admin_request_fail(r, 403, "forbidden",
                           "a port without a token_file is read-only; send commands to the API's "
                           "socket, or add a token_file");
}

/* ---- path and method ---- */

const char *admin_route_methods(enum admin_route route)
{
    return admin_route_is_command(route) ? "POST"
           : is_probe(route)             ? "GET, HEAD, OPTIONS"
                                         : "GET, HEAD";
}

/* HAProxy checks with OPTIONS unless it is told otherwise. */
static bool is_allowed(enum admin_route route, const char *method)
{
    if (admin_route_is_command(route))
        return strcmp(method, "POST") == 0;
    return strcmp(method, "GET") == 0 || strcmp(method, "HEAD") == 0 ||
           (is_probe(route) && strcmp(method, "OPTIONS") == 0);
}

void admin_route_request(struct admin_request *r, const struct admin_request_head *head,
                         struct admin_access *access)
{
    const char *name = head->path + (head->path[0] == '/');
    r->wait = WAIT_USUAL_S * MUSTER_SECOND;
    r->filter.limit = ROWS_USUAL;
    r->route = ADMIN_LIVEZ;
    while (r->route < ADMIN_ROUTE_COUNT && strcmp(admin_route_names[r->route], name) != 0)
        r->route++;
    if (!is_probe(r->route))
        check_access(r, head, access);
    if (r->route == ADMIN_ROUTE_COUNT) {
        const char *near = muster_suggest(name, admin_route_names);
        admin_request_fail(r, 404, "not_found", "unknown path '%.60s'; try '/%s'", head->path,
                           near ? near : "status");
    } else if (!is_allowed(r->route, head->method)) {
        admin_request_fail(r, 405, "wrong_method", "'/%s' takes %s", name,
                           admin_route_methods(r->route));
    }
}

/* ---- the query ---- */

static uint64_t read_number(struct admin_request *r, const char *key, const char *value,
                            uint64_t least, uint64_t most)
{
    uint64_t number;
    if (muster_text_parse_u64(muster_text_bytes(value), &number) == 0 && number >= least &&
        number <= most)
        return number;
    admin_request_fail(r, 400, "invalid", "'%s' must be a whole number from %llu to %llu", key,
                       (unsigned long long)least, (unsigned long long)most);
    return least;
}

static void read_kind(struct admin_request *r, const char *value)
{
    static const char *const kinds[] = {"started", "ended", "skipped", "leader",
                                        "mode",    "work",  "command", NULL};
    char hint[MUSTER_SUGGEST_TEXT_MAX];
    for (size_t i = 0; kinds[i]; i++) {
        if (strcmp(kinds[i], value) == 0) {
            (void)snprintf(r->filter.kind, sizeof r->filter.kind, "%s", kinds[i]);
            return;
        }
    }
    admin_request_fail(r, 400, "invalid", "unknown kind '%.60s'%s", value,
                       muster_suggest_text(value, kinds, hint));
}

static void read_filter(struct admin_request *r, const char *key, const char *value)
{
    struct admin_history_filter *f = &r->filter;
    if (strcmp(key, "limit") == 0)
        f->limit = read_number(r, key, value, 1, ROWS_MOST);
    else if (strcmp(key, "before") == 0)
        f->before = read_number(r, key, value, 1, MUSTER_INTEGER_MAX);
    else if (strcmp(key, "kind") == 0)
        read_kind(r, value);
    else if (strcmp(key, "action") != 0)
        admin_request_fail(r, 400, "invalid",
                           "unknown parameter '%.60s'; expected limit, before, kind or action",
                           key);
    else if (snprintf(f->action, sizeof f->action, "%s", value) > MUSTER_NAME_MAX)
        admin_request_fail(r, 400, "invalid", "'action' has more than %d bytes", MUSTER_NAME_MAX);
}

void admin_route_parameter(struct admin_request *r, const char *key, const char *value)
{
    if (r->route == ADMIN_HISTORY)
        read_filter(r, key, value ? value : "");
    else if (admin_route_is_command(r->route) && strcmp(key, "wait") == 0)
        r->wait = read_number(r, key, value ? value : "", 0, WAIT_MOST_S) * MUSTER_SECOND;
    else if (admin_route_is_command(r->route))
        admin_request_fail(r, 400, "invalid",
                           "unknown parameter '%.60s'; fields go into the body, as JSON", key);
}
