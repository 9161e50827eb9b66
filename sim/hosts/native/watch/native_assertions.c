/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the JSON lines that Antithesis SDKs write to ANTITHESIS_SDK_LOCAL_OUTPUT. */
#include "sim/hosts/native/load/native_workload.h"

#include "config/yaml/path_beside.h"
#include "sim/world/observe/goals.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

struct assertion {
    const char *type, *message;
    int hit; /* 0: the line only declares it */
    int must_hit, condition;
    json_t *location; /* may be null */
};

/* The details are in the `printed` event with the whole line. */
static void record_result(struct native_node *n, const struct assertion *a, bool holds)
{
    const char *file = json_string_value(json_object_get(a->location, "file"));
    const double line = json_number_value(json_object_get(a->location, "begin_line"));
    char *text;
    if ((file ? asprintf(&text, "%s (%s:%.0f)", a->message, muster_path_name(file), line)
              : asprintf(&text, "%s", a->message)) < 0)
        muster_memory_short();
    native_note(n, holds ? MUSTER_SERVICE_ASSERTION_HELD : MUSTER_SERVICE_ASSERTION_FAILED, text);
    free(text);
}

static void apply(struct native_node *n, const struct assertion *a)
{
    const bool always = strcmp(a->type, "always") == 0;
    const bool sometimes = strcmp(a->type, "sometimes") == 0;
    if (!always && !sometimes && strcmp(a->type, "reachability") != 0) {
        native_fail_with(n, EVIDENCE(INVALID_OUTPUT, .quote = a->type),
                         "%s wrote the assert_type '%s'; expected always, sometimes or "
                         "reachability", n->name, a->type);
        return;
    }
    if (a->must_hit || sometimes)
        muster_goal(n->run->world, a->message, a->hit && (a->condition || !sometimes));
    if (always && a->hit)
        record_result(n, a, a->condition);
    else if (!always && !sometimes && !a->must_hit) /* unreachable: holds until it is hit */
        record_result(n, a, !a->hit);
}

/* Python writes NaN, Infinity and lone surrogates, which jansson rejects. Overwrite them. */
static void make_strict(char *text)
{
    bool in_string = false;
    for (char *at = text; *at; at++) {
        const size_t word = strncmp(at, "NaN", 3) == 0 ? 3 : strncmp(at, "Infinity", 8) ? 0 : 8;
        if (!in_string && word > 0)
            memset(at, '9', word);
        else if ((uint8_t)*at > '~')
            *at = '?';
        else if (strncmp(at, "\\ud", 3) == 0 && strnlen(at, 6) == 6)
            memset(at, '?', 6);
        else if (at[0] == '\\' && at[1])
            at++;
        else
            in_string ^= *at == '"';
    }
}

/* The first value of a text, or null. error->position is its length. */
static json_t *parse_first(const char *text, json_error_t *error)
{
    const size_t flags = JSON_ALLOW_NUL | JSON_DECODE_INT_AS_REAL | JSON_DISABLE_EOF_CHECK;
    json_t *root = json_loads(text, flags, error);
    if (root)
        return root;
    struct muster_memory memory = {0};
    char *strict = muster_memory_copy(&memory, text, strlen(text));
    make_strict(strict);
    root = json_loads(strict, flags, error);
    muster_memory_free(&memory);
    return root;
}

static void reject(struct native_node *n, const json_error_t *error)
{
    native_fail_with(n, EVIDENCE(INVALID_OUTPUT, .quote = error->text),
                     "%s wrote an invalid Antithesis assertion: %s", n->name, error->text);
}

static void read_object(struct native_node *n, const json_t *root)
{
    struct assertion a = {0};
    json_error_t error;
    json_t *body = json_object_get(root, "antithesis_assert");
    native_template_read(n, root);
    if (!body)
        return; /* it announces the SDK, an event or guidance */
    if (json_unpack_ex(body, &error, 0, "{s:s, s:s, s:b, s:b, s:b, s?o}", "assert_type", &a.type,
                       "message", &a.message, "hit", &a.hit, "must_hit", &a.must_hit, "condition",
                       &a.condition, "location", &a.location) == 0)
        apply(n, &a);
    else
        reject(n, &error);
}

void native_read_assertions(struct native_node *n, const char *line, bool is_unfinished)
{
    /* Several processes may be writing, and reading an assertion twice does no harm. */
    const size_t known = n->now.channel.parsed;
    const bool resumes = is_unfinished && known > 0 && strlen(line) > known &&
                         strncmp(line + known - 1, "}{", 2) == 0;
    const char *at = resumes ? line + known : line;
    json_error_t error;
    for (json_t *root; *at && (root = parse_first(at, &error)); at += error.position) {
        read_object(n, root);
        json_decref(root);
    }
    if (!is_unfinished && strstr(at, "antithesis_assert"))
        reject(n, &error);
    n->now.channel.parsed = is_unfinished ? (size_t)(at - line) : 0;
    n->now.channel.is_pending = is_unfinished && (*at || at == line);
}
