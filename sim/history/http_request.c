/* SPDX-License-Identifier: Apache-2.0 */
/* See http_request.h. */
#include "sim/history/http_request.h"

#include "config/yaml/base64.h"
#include "config/yaml/fields.h"
#include "config/yaml/memory_format.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define SCHEME    "http://"
#define JSON_SIZE 8192
#define LETTERS   "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define NAME      LETTERS "abcdefghijklmnopqrstuvwxyz0123456789-_."

const struct muster_field muster_request_fields[] = {
    FIELD("url", TEXT,
          "plain HTTP, with any login as `user:password@`; any status but 2xx is a failure, after "
          "redirects",
          .required = true, .example = "'http://app:8000/items/$ID'"),
    FIELD("method", TEXT, "the method", .otherwise = "`GET`; with `body`, `POST`"),
    FIELD("headers", SCALAR, "more headers, by their name", .form = MUSTER_FIELD_BY_NAME),
    FIELD("body", ANY, "a string, or a mapping or list that is sent as JSON"),
    FIELD("reply", TEXT, "the request fails unless a line of the reply's body has this pattern",
          .otherwise = "any body will do", .example = "'\"ok\": ?true'"),
    {0},
};

static bool has_control(const char *text, bool counts_blank)
{
    for (; *text; text++)
        if ((unsigned char)*text < ' ' + counts_blank)
            return true;
    return false;
}

const char *muster_url_split_login(const char *text, const char **ret_login,
                                   struct muster_memory *m)
{
    const int scheme = strncmp(text, SCHEME, strlen(SCHEME)) == 0 ? (int)strlen(SCHEME) : 0;
    const char *login = text + scheme, *host = login + strcspn(login, "/?#");
    while (host > login && host[-1] != '@')
        host--;
    *ret_login = host > login ? muster_memory_copy(m, login, (size_t)(host - login) - 1) : NULL;
    return host > login ? muster_tool_format(m, "%.*s%s", scheme, text, host) : text;
}

const char *muster_percent_decode(const char *text, struct muster_memory *m)
{
    char *decoded = muster_memory_take(m, strlen(text) + 1);
    for (char *to = decoded; *text; to++) {
        const bool is_code =
            text[0] == '%' && isxdigit((unsigned char)text[1]) && isxdigit((unsigned char)text[2]);
        const long byte = is_code ? strtol((const char[]){text[1], text[2], 0}, NULL, 16) : 0;
        *to = (char)(byte ? byte : *text);
        text += byte ? strlen("%XX") : 1;
    }
    return decoded;
}

const char *muster_basic_credentials(const char *login, struct muster_memory *m)
{
    const char *text = muster_tool_format(m, "%s%s", login, strchr(login, ':') ? "" : ":");
    return muster_base64_encode(muster_text_bytes(text), m);
}

const char *muster_url_parse(struct muster_url *ret, const char *text, struct muster_memory *m)
{
    const char *login;
    text = muster_url_split_login(text, &login, m);
    text += strncmp(text, SCHEME, strlen(SCHEME)) == 0 ? strlen(SCHEME) : 0;
    const size_t size = strcspn(text, "/?#"), host = strspn(text, NAME);
    const char *rest = text + size;
    char *end = NULL;
    const unsigned long port = text[host] == ':' ? strtoul(text + host + 1, &end, 10) : 80;
    if (strncmp(text + host, "://", strlen("://")) == 0)
        return "only plain HTTP needs no process; for TLS, use a command such as curl";
    if (host == 0 || (end ? end : text + host) != rest || port == 0 || port > UINT16_MAX)
        return "expected http://HOST:PORT/PATH; in a login, write %2F, %3F and %23 for /, ? and #";
    if (has_control(rest, true))
        return "a URL has no blanks; write %20";
    const size_t length = strcspn(rest, "#");
    char *target = muster_memory_take(m, length + sizeof "/");
    target[0] = '/';
    memcpy(target + (rest[0] != '/'), rest, length);
    *ret = (struct muster_url){muster_memory_copy(m, text, size), muster_memory_copy(m, text, host),
                               target, login, (uint16_t)port};
    return NULL;
}

/* A variable may stand for any part of it, and then only the run can tell. */
static void check_url(const struct muster_doc *url, const struct muster_doc *headers,
                      struct muster_diagnostics *d)
{
    struct muster_memory m = {0};
    struct muster_url unused;
    const char *login, *text = muster_url_split_login(url->text, &login, &m);
    const char *variable = strchr(text, '$'), *scheme = strstr(text, "://");
    const char *path = strchr(scheme ? scheme + strlen("://") : text, '/');
    const bool is_plain = !scheme || strncmp(text, SCHEME, strlen(SCHEME)) == 0;
    const char *problem = muster_url_parse(&unused, text, &m);
    if (problem && (!variable || (path && path < variable) || !is_plain))
        muster_refuse(d, url->mark, "%s", problem);
    for (const struct muster_doc *one = headers ? headers->first : NULL; one; one = one->next)
        if (login && strcasecmp(one->key, "Authorization") == 0)
            muster_refuse(d, one->key_mark, "the URL's login also sets this header; keep only one");
    muster_memory_free(&m);
}

void muster_request_check(const struct muster_doc *request, struct muster_diagnostics *d)
{
    const struct muster_doc *url = muster_field_value(request, "url");
    const struct muster_doc *method = muster_field_value(request, "method");
    const struct muster_doc *body = muster_field_value(request, "body");
    const struct muster_doc *headers =
        muster_field_part(muster_request_fields, request, "headers", d);
    char json[JSON_SIZE];
    muster_fields_check(&(struct muster_field_tables){{muster_request_fields}}, request, d);
    if (!url)
        muster_refuse(d, request->mark, "a request needs 'url', such as http://app:8000/");
    else if (muster_doc_expect(url, MUSTER_NODE_SCALAR, "a URL", d) == 0)
        check_url(url, headers, d);
    if (method && (!method->text || !*method->text || method->text[strspn(method->text, LETTERS)]))
        muster_refuse(d, method->mark, "expected a method in upper case, such as PUT");
    for (const struct muster_doc *one = headers ? headers->first : NULL; one; one = one->next)
        if (!one->text || has_control(one->text, false) || !one->key[0] ||
            one->key[strspn(one->key, NAME)])
            muster_refuse(d, one->key_mark, "a header is a name and one line of text");
    if (body && !body->text)
        (void)muster_doc_json(body, "JSON bodies", json, sizeof json, d);
}

const char *muster_request_method(const struct muster_doc *request)
{
    const struct muster_doc *method = muster_field_value(request, "method");
    return method ? method->text : muster_field_value(request, "body") ? "POST" : "GET";
}

const char *muster_request_body(const struct muster_doc *request, struct muster_memory *m)
{
    const struct muster_doc *body = muster_field_value(request, "body");
    if (!body || body->text)
        return body ? body->text : NULL;
    char *json = muster_memory_take(m, JSON_SIZE);
    (void)muster_doc_json(body, "JSON bodies", json, JSON_SIZE,
                          muster_memory_take(m, sizeof(struct muster_diagnostics)));
    return json;
}
