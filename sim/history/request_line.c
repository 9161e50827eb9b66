/* SPDX-License-Identifier: Apache-2.0 */
/* See request_line.h. */
#include "sim/history/request_line.h"

#include "config/yaml/fields.h"
#include "config/yaml/memory_format.h"
#include "sim/document/document_parts.h"
#include "sim/history/http_request.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define BLANKS " \t\r\n"
#define DIGITS "0123456789"
#define UPPER  "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define LOWER  "abcdefghijklmnopqrstuvwxyz"
#define NAME   UPPER LOWER DIGITS "-_."

#define USE_CURL "write a shell command with `curl -f` instead"

#define TEXT(p, ...) muster_tool_format((p)->memory, __VA_ARGS__)

struct parser {
    const char *at;
    struct muster_memory *memory;
    const char *error; /* the first */
    const char *method, *url, *login, *body;
    bool is_form;      /* the body is fields, so more may follow */
    bool is_bare_form; /* some have no -d */
    bool is_json;
    struct muster_doc *headers;
};

struct word {
    const char *text; /* without its quotes; null at the end of the line */
    size_t bare;      /* bytes before the first quote */
    bool is_json;
};

static void refuse(struct parser *p, const char *error)
{
    p->error = p->error ? p->error : error;
}

/* ---- words ---- */

/* JSON values that follow each other are one word, as in a bulk request. */
static struct word read_json(struct parser *p)
{
    const char *start = p->at, *end = start;
    bool is_in_string = false;
    size_t depth = 0;
    for (; *p->at && (depth > 0 || strchr("{[" BLANKS, *p->at)); p->at++) {
        if (is_in_string && *p->at == '\\' && p->at[1])
            p->at++;
        else if (*p->at == '"')
            is_in_string = !is_in_string;
        else if (!is_in_string && strchr("{[", *p->at))
            depth++;
        else if (!is_in_string && strchr("}]", *p->at) && --depth == 0)
            end = p->at + 1;
    }
    if (depth > 0 || (p->at == end && *end))
        refuse(p, "the brackets or quotes of the JSON body do not match");
    end = *p->at ? end : p->at; /* a bulk request needs its last newline */
    return (struct word){muster_memory_copy(p->memory, start, (size_t)(end - start)), 0, true};
}

/* `text` is a word that has no quotes at its start. An XML body may begin with '<'. */
static bool is_shell_operator(const char *text)
{
    text += strspn(text, DIGITS) == 1 && text[1] == '>';
    return *text && (strchr("|&;>#", *text) || (*text == '<' && !strchr(text, '>')));
}

static struct word read_word(struct parser *p)
{
    while (*(p->at += strspn(p->at, BLANKS)) == '\\' && p->at[1] == '\n')
        p->at++;
    if (!*p->at)
        return (struct word){0};
    if (strchr("{[", *p->at))
        return read_json(p);
    char *text = muster_memory_take(p->memory, strlen(p->at) + 1), *to = text, quote = 0;
    const size_t bare = strcspn(p->at, "'\"\\" BLANKS);
    bool needs_shell = false;
    for (; *p->at && (quote || !strchr(BLANKS, *p->at)); p->at++) {
        if (*p->at == '\\' && quote != '\'' && p->at[1] &&
            strchr(quote ? "\"\\$" : "\"\\$' ", p->at[1])) {
            *to++ = *++p->at;
        } else if (quote ? *p->at == quote : *p->at == '"' || *p->at == '\'') {
            quote = quote ? 0 : *p->at;
        } else {
            needs_shell |= (quote != '\'' && *p->at == '`') || (!quote && *p->at == '|') ||
                           (!quote && *p->at == ';' && strchr(BLANKS, p->at[1]));
            *to++ = *p->at;
        }
    }
    if (quote)
        refuse(p, "a quote is not closed");
    if (needs_shell || (bare > 0 && is_shell_operator(text)))
        refuse(p, "a request runs without a shell, so it has no pipes, redirections or other "
                  "commands; " USE_CURL);
    return (struct word){text, bare, text[0] == '{' || text[0] == '['};
}

/* Percent-encode the bytes of `special`, blanks and control characters. */
static const char *encode(struct parser *p, const char *text, const char *special)
{
    char *encoded = muster_memory_take(p->memory, 3 * strlen(text) + 1), *to = encoded;
    for (; *text; text++) {
        if ((unsigned char)*text <= ' ' || strchr(special, *text))
            to += snprintf(to, sizeof "%00", "%%%02X", (unsigned char)*text);
        else
            *to++ = *text;
    }
    return encoded;
}

/* ---- request or command ---- */

static size_t scheme_size(const char *word)
{
    const size_t size = strspn(word, UPPER LOWER);
    return size > 0 && strncmp(word + size, "://", strlen("://")) == 0 ? size + strlen("://") : 0;
}

/* Whether it has a scheme or a port, so that it is no ordinary file name. */
static bool is_plainly_url(const char *word)
{
    if (!word || scheme_size(word) > 0)
        return word;
    const char *at_sign = memchr(word, '@', strcspn(word, "/"));
    const char *host = at_sign ? at_sign + 1 : word, *colon = host + strspn(host, NAME);
    const size_t digits = *colon == ':' ? strspn(colon + 1, DIGITS) : 0;
    return digits > 0 && strchr("/?", colon[1 + digits]);
}

static const char *upper_case(struct parser *p, const char *word)
{
    char *upper = TEXT(p, "%s", word);
    for (char *at = upper; *at; at++)
        *at = (char)toupper((unsigned char)*at);
    return upper;
}

/* `p` is a copy that is behind `word`. */
static bool is_method(struct parser p, const char *word, bool (*is_program)(const char *name))
{
    static const char *const usual[] = {"GET",   "HEAD",   "POST",    "PUT",
                                        "PATCH", "DELETE", "OPTIONS", NULL};
    const bool is_upper = word[0] && !word[strspn(word, UPPER)];
    const bool is_usual = muster_word_is_one_of(upper_case(&p, word), usual);
    if (is_upper == is_usual)
        return is_usual;
    struct word next = read_word(&p);
    while (next.text && next.text[0] == '-' && next.text[1] && read_word(&p).text)
        next = read_word(&p);
    return is_plainly_url(next.text) && !(is_program && is_program(word));
}

/* ---- its parts ---- */

/* A server would get the name of a variable that muster does not replace. */
static void check_credential(struct parser *p, const char *text)
{
    for (const char *at = text; (at = strchr(at, '$'));) {
        at += at[1] == '{' || at[1] == '(' ? 2 : 1;
        if (at[strspn(at, UPPER DIGITS "_")] && strchr(LOWER, at[strspn(at, UPPER DIGITS "_")]))
            refuse(p, "a header or a login can only have variables in upper case, such as $TOKEN; "
                      "for the output of a command, " USE_CURL);
    }
}

static bool has_header(const struct parser *p, const char *name)
{
    for (const struct muster_doc *one = p->headers->first; one; one = one->next)
        if (strcasecmp(one->key, name) == 0)
            return true;
    return false;
}

static void add_header(struct parser *p, const char *line)
{
    const char *name = muster_memory_copy(p->memory, line, strspn(line, NAME));
    const char *value = line + strlen(name);
    if (*value == ':')
        value += 1 + strspn(value + 1, " \t");
    if (!name[0] || line[strlen(name)] != ':' || !*value)
        refuse(p, "write a header in quotes, as in -H \"Name: value\"");
    else if (has_header(p, name))
        refuse(p, TEXT(p, "the header %s is given twice; join its values with a comma", name));
    else
        muster_doc_append(p->headers, name, muster_doc_scalar(value, true, p->memory), p->memory);
    check_credential(p, value);
}

static void add_body(struct parser *p, const char *text, bool is_form)
{
    if (p->body && !(p->is_form && is_form))
        refuse(p, "it has several bodies; put a body with blanks in quotes, as in -d \"some "
                  "text\", and write fields as NAME=VALUE");
    p->body = p->body ? TEXT(p, "%s&%s", p->body, text) : text;
    p->is_form = is_form;
}

static void add_data(struct parser *p, const char *text)
{
    add_body(p, text, text[0] != '{' && text[0] != '[');
}

static void add_data_or_file(struct parser *p, const char *text)
{
    if (text[0] == '@')
        refuse(p, "a request cannot send a file; put its text there, or " USE_CURL);
    add_data(p, text);
}

static void add_json(struct parser *p, const char *text)
{
    add_data_or_file(p, text);
    p->is_form = false;
    p->is_json = true;
}

static void add_encoded_field(struct parser *p, const char *text)
{
    const size_t name = strcspn(text, "=");
    if (name == 0 || !text[name]) {
        refuse(p, "write a field as NAME=VALUE");
        return;
    }
    add_body(p,
             TEXT(p, "%s=%s", encode(p, muster_memory_copy(p->memory, text, name), "%&+"),
                  encode(p, text + name + 1, "%&+=#;")),
             true);
}

static void set_login(struct parser *p, const char *text)
{
    if (p->login || !strchr(text, ':'))
        refuse(p, "give one login, as in -u USER:PASSWORD");
    p->login = encode(p, text, "%/?#@");
}

static void set_method(struct parser *p, const char *text)
{
    if (p->method && strcasecmp(p->method, text) != 0)
        refuse(p, "it has two methods; leave out -X");
    p->method = upper_case(p, text);
}

static const struct {
    const char *name;
    void (*take)(struct parser *p, const char *value);
} options[] = {
    {"-H", add_header},       {"--header", add_header},
    {"-d", add_data_or_file}, {"--data", add_data_or_file},
    {"--data-raw", add_data}, {"--data-binary", add_data_or_file},
    {"--json", add_json},     {"--data-urlencode", add_encoded_field},
    {"-u", set_login},        {"--user", set_login},
    {"-X", set_method},       {"--request", set_method},
};

static void take_option(struct parser *p, const char *word)
{
    const bool is_long = word[1] == '-';
    const size_t size = is_long ? strcspn(word, "=") : strnlen(word, strlen("-H"));
    for (size_t i = 0; i < sizeof options / sizeof *options; i++) {
        if (strlen(options[i].name) != size || strncmp(word, options[i].name, size) != 0)
            continue;
        const char *value = word[size] ? word + size + is_long : read_word(p).text;
        if (value)
            options[i].take(p, value);
        else
            refuse(p, TEXT(p, "%s needs a value", options[i].name));
        return;
    }
    refuse(p, TEXT(p, "a request has no option %.*s; it takes -H, -d, -u, -X and --json. Leave it "
                      "out, or " USE_CURL, (int)size, word));
}

/* A word after the URL. As in HTTPie, its first separator tells what it is. */
static void take_item(struct parser *p, struct word w)
{
    const char *separator = w.text + strspn(w.text, NAME "[]$%{}");
    if (w.is_json || separator == w.text) {
        if (w.text[0] == '@')
            add_data_or_file(p, w.text);
        add_body(p, w.text, false);
    } else if (scheme_size(w.text) > 0) {
        refuse(p, "it has two URLs; to send one as the body, put -d before it");
    } else if (strncmp(separator, ":=", 2) == 0 || strncmp(separator, "==", 2) == 0 ||
               *separator == '@' || strncmp(separator, "=@", 2) == 0) {
        refuse(p, "a request has no fields with :=, == or @; write a JSON body, put a query into "
                  "the URL, or put -d before a body that is meant as it is");
    } else if (*separator == ':') {
        add_header(p, w.text);
    } else if (*separator != '=') {
        add_body(p, w.text, false);
    } else if (w.bare > (size_t)(separator - w.text) && w.bare < strlen(w.text)) {
        add_encoded_field(p, w.text); /* only its value has quotes */
    } else {
        add_body(p, encode(p, w.text, ""), true);
    }
    p->is_bare_form |= !w.is_json && *separator != ':';
}

/* ---- the mapping ---- */

static const char *whole_url(struct parser *p)
{
    const size_t scheme = scheme_size(p->url);
    const char *rest = p->url + scheme;
    const char *authority = muster_memory_copy(p->memory, rest, strcspn(rest, "/?#"));
    if (scheme > 0 && strncasecmp(p->url, "http://", scheme) != 0)
        return p->url; /* which the check explains */
    if (!authority[0] || authority[0] == ':')
        refuse(p, "the URL needs a host, as in http://app:8000/items");
    if (strchr(authority, '@') && p->login)
        refuse(p, "give one login, in the URL or with -u");
    check_credential(p, p->login ? p->login : authority);
    if (p->login)
        return TEXT(p, "http://%s@%s", p->login, rest);
    return scheme == 0 && rest[0] == '$' ? rest : TEXT(p, "http://%s", rest);
}

static const struct muster_doc *make_request(struct parser *p)
{
    struct muster_memory *m = p->memory;
    struct muster_doc *request = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_diagnostics *d = muster_memory_take(m, sizeof *d);
    if (p->is_bare_form && p->method && strcmp(p->method, "GET") == 0)
        refuse(p, "servers ignore the body of a GET; put fields into the URL, as in ?id=$ID, or "
                  "put -d before a body that is meant");
    if (p->is_json && !has_header(p, "Content-Type"))
        add_header(p, "Content-Type: application/json");
    if (p->is_json && !has_header(p, "Accept"))
        add_header(p, "Accept: application/json");
    if (p->method && strcmp(p->method, p->body ? "POST" : "GET") != 0)
        muster_doc_append_text(request, "method", p->method, m);
    muster_doc_append(request, "url", muster_doc_scalar(whole_url(p), true, m), m);
    if (p->headers->first)
        muster_doc_append(request, "headers", p->headers, m);
    if (p->body)
        muster_doc_append(request, "body", muster_doc_scalar(p->body, true, m), m);
    muster_request_check(request, d);
    if (d->errors > 0)
        refuse(p, d->at[0].text);
    return request;
}

/* Only a shell knows $(command) and ${NAME:-default}. */
static void check_substitutions(struct parser *p, const char *text)
{
    for (const char *at = text; (at = strchr(at, '$'));) {
        const char *name = ++at + 1, *closing = *at == '(' ? "):" : *at == '{' ? "}" : NULL;
        const size_t size = closing ? strspn(name, UPPER DIGITS "_") : 0;
        if (closing && (size == 0 || !name[size] || !strchr(closing, name[size])))
            refuse(p, "a request runs without a shell, so it can only have variables such as $ID "
                      "and ${TOKEN}; " USE_CURL);
    }
}

struct muster_request_line muster_request_line_parse(const char *text,
                                                     bool (*is_program)(const char *name),
                                                     struct muster_memory *m)
{
    struct parser p = {text, m, .headers = muster_doc_collection(MUSTER_NODE_MAPPING, m)};
    const struct word first = read_word(&p);
    if (is_plainly_url(first.text))
        p.url = first.text;
    else if (first.text && is_method(p, first.text, is_program))
        set_method(&p, first.text);
    else
        return (struct muster_request_line){0};
    check_substitutions(&p, text);
    for (struct word w; !p.error && (w = read_word(&p)).text;) {
        if (w.text[0] == '-' && w.bare > 0)
            take_option(&p, w.text);
        else if (!p.url)
            p.url = w.text;
        else
            take_item(&p, w);
    }
    if (!p.url)
        refuse(&p, "a request needs a URL, such as http://app:8000/items");
    const struct muster_doc *request = p.error ? NULL : make_request(&p);
    return (struct muster_request_line){p.error ? NULL : request, p.error};
}
