/* SPDX-License-Identifier: Apache-2.0 */
/* Recognizes the services that test a system or put load on it. */
#include "tools/muster/new/compose.h"

static const char test_names[] = " test tests tester sut e2e integration acceptance smoke ";
static const char test_runners[] =
    " pytest py.test unittest tox jest vitest mocha rspec phpunit bats newman ctest ";
static const char build_tools[] =
    " go cargo npm yarn pnpm mvn mvnw gradle gradlew make dotnet mix rake rails manage.py ";
static const char load_names[] = " load loadgen loadtest loadgenerator workload bench benchmark ";
static const char load_tools[] =
    " k6 pgbench sysbench wrk ab hey vegeta locust redis-benchmark memtier_benchmark ";

/* A server, or a step that others wait for, is part of the system whatever its name. */
static bool stands_alone(const struct compose_service *s)
{
    static const char *const of_servers[] = {"ports", "expose", "healthcheck", "post_start", NULL};
    const char *name, *restart = compose_string(s->keys, "restart");
    json_t *other, *policy = json_object_get(json_object_get(s->keys, "deploy"), "restart_policy");
    const bool always_restarts =
        json_is_object(policy)
            ? !compose_is_one_of(s->c, compose_string(policy, "condition"), " none no on-failure ")
            : compose_is_one_of(s->c, restart, " always unless-stopped ");
    for (const char *const *key = of_servers; *key; key++)
        if (json_object_get(s->keys, *key))
            return false;
    json_object_foreach (s->c->services, name, other)
        if (json_object_get(json_object_get(other, "depends_on"), s->name))
            return false;
    return json_object_size(s->c->services) > 1 && !always_restarts;
}

/* The entrypoint and the command as one text. */
static char *command_line(const struct compose_service *s)
{
    char *line = TEXT(s->c, " ");
    json_t *word;
    size_t i;
    for (int part = 0; part < 2; part++)
        json_array_foreach (json_object_get(s->keys, part ? "command" : "entrypoint"), i, word)
            line = TEXT(s->c, "%s %s", line, compose_unescape(s->c, json_string_value(word)));
    return line;
}

/* The list that the service belongs in, or null. */
static struct muster_doc *classify(const struct compose_service *s)
{
    struct compose *c = s->c;
    bool tests = false, loads = false, has_load_name = false, builds = false;
    char *rest = TEXT(c, "%s %s", compose_string(s->keys, "image"), command_line(s));
    for (const char *word; (word = strsep(&rest, " \t\n/:;&"));) {
        loads |= compose_is_one_of(c, word, load_tools);
        tests |= compose_is_one_of(c, word, test_runners) || (builds && strcmp(word, "test") == 0);
        builds |= compose_is_one_of(c, word, build_tools);
    }
    /* The last word says what it is: api-tests, but not test-db or load-balancer. */
    rest = TEXT(c, "%s", s->name);
    for (const char *word; (word = strsep(&rest, "-_."));) {
        const bool is_last = !rest || compose_is_one_of(c, rest, " runner generator ");
        has_load_name |= compose_is_one_of(c, word, load_names);
        tests |= is_last && compose_is_one_of(c, word, test_names);
        loads |= is_last && compose_is_one_of(c, word, load_names);
    }
    return loads || (tests && has_load_name) ? c->loads : tests ? c->checks : NULL;
}

bool compose_test_convert(struct compose_service *s)
{
    struct compose *c = s->c;
    struct muster_doc *list = stands_alone(s) ? classify(s) : NULL;
    if (!list)
        return false;
    struct muster_doc *item = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    compose_put(c, item, "on", compose_group_name(c, s->name));
    compose_put(c, item, "concurrency", list == c->loads ? "1" : NULL);
    compose_put_all(c, list, NULL, item);
    compose_put(c, s->group, "idle", "true");
    compose_comment(s, list == c->loads
                           ? "Taken for a load generator: it runs repeatedly, under `workload`."
                           : "Taken for the tests: they run after the faults, under `finally`.");
    return true;
}
