/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the JSON lines that Antithesis SDKs write to ANTITHESIS_SDK_LOCAL_OUTPUT. */
#include "sim/hosts/native/native_run.h"

#include "config/yaml/path_beside.h"
#include "sim/world/goals.h"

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
        native_fail(n, "%s wrote the assert_type '%s'; expected always, sometimes or reachability",
                    n->name, a->type);
        return;
    }
    if (a->must_hit || sometimes)
        muster_goal(n->run->world, a->message, a->hit && (a->condition || !sometimes));
    if (always && a->hit)
        record_result(n, a, a->condition);
    else if (!always && !sometimes && !a->must_hit) /* unreachable: holds until it is hit */
        record_result(n, a, !a->hit);
}

void native_read_assertion(struct native_node *n, const char *line)
{
    /* Other lines announce the SDK, events or guidance. */
    if (!strstr(line, "\"antithesis_assert\""))
        return;
    struct assertion a = {0};
    json_error_t error;
    json_t *root = native_parse_json(line, &error);
    json_t *body = json_object_get(root, "antithesis_assert");
    if (body &&
        json_unpack_ex(body, &error, 0, "{s:s, s:s, s:b, s:b, s:b, s?o}", "assert_type", &a.type,
                       "message", &a.message, "hit", &a.hit, "must_hit", &a.must_hit, "condition",
                       &a.condition, "location", &a.location) == 0)
        apply(n, &a);
    else if (body || !root)
        native_fail(n, "%s wrote an invalid Antithesis assertion: %s", n->name, error.text);
    json_decref(root);
}
