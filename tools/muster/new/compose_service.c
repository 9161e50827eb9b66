/* SPDX-License-Identifier: Apache-2.0 */
/* Converts one service to a group. */
#include "tools/muster/new/compose.h"

#include "config/node/member_names.h"
#include "sim/hosts/command/command_process.h"

#define LABEL_BYTES 63 /* of a host name */

/* Keys that mean nothing in a simulation. Dropping any other gets a warning. */
static const char harmless[] =
    " ports expose labels annotations logging init platform pull_policy profiles "
    "develop attach cpus cpu_shares cpuset mem_limit mem_reservation memswap_limit "
    "security_opt deploy.resources deploy.placement deploy.labels "
    "deploy.mode deploy.update_config healthcheck.interval healthcheck.retries "
    "deploy.restart_policy.window deploy.restart_policy.max_attempts "
    "healthcheck.start_interval volumes.consistency volumes.bind.selinux "
    "volumes.bind.propagation ";

/* Mappings whose keys are reported one by one. */
static const char nested[] =
    " deploy deploy.restart_policy healthcheck volumes volumes.bind volumes.volume volumes.tmpfs ";

static const char *take_text(struct compose_service *s, const char *key)
{
    return compose_unescape(s->c, json_string_value(compose_take(s, key)));
}

static json_t *take_inner(struct compose_service *s, const char *outer, const char *key)
{
    json_object_del(json_object_get(s->rest, outer), key);
    return json_object_get(json_object_get(s->keys, outer), key);
}

static struct muster_doc *new_list(struct compose *c)
{
    return muster_doc_collection(MUSTER_NODE_SEQUENCE, &c->memory);
}

static struct muster_doc *add_words(struct compose *c, struct muster_doc *list, const json_t *words,
                                    size_t from)
{
    for (size_t i = from; i < json_array_size(words); i++) {
        const char *word = compose_word(c, words, i);
        muster_doc_append(list, NULL, compose_scalar(c, word), &c->memory);
    }
    return list;
}

long compose_milliseconds(const char *at)
{
    double ms = 0;
    for (char *unit; *at; at = unit + strcspn(unit, "0123456789")) {
        const double number = strtod(at, &unit);
        ms += number * (*unit == 'h'                  ? 3600e3
                        : *unit == 's'                ? 1e3
                        : strncmp(unit, "ms", 2) == 0 ? 1
                        : *unit == 'm'                ? 60e3
                                                      : 0);
    }
    const double most = sizeof(long) < 8 ? 2e9 : 1e12;
    return (long)(ms > most ? most : ms >= 1 ? ms + 0.5 : 1);
}

/* In one unit. Null if there is no value. */
static const char *duration_of(struct compose *c, const json_t *value)
{
    if (!json_is_string(value))
        return NULL;
    const long whole = compose_milliseconds(json_string_value(value));
    return whole % 1000 ? TEXT(c, "%ldms", whole) : TEXT(c, "%lds", whole / 1000);
}

/* ---- the program ---- */

static void convert_environment(struct compose_service *s, struct muster_doc *to, json_t *variables)
{
    struct compose *c = s->c;
    struct muster_doc *env = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    struct muster_doc *unset = new_list(c);
    const char *name;
    json_t *value;
    json_object_foreach (variables, name, value) {
        const char *secret = compose_secret_in_name(c, name, json_string_value(value));
        if (secret) {
            compose_warn(s, TEXT(c, "'environment': dropped a variable whose name has the value of "
                                    "%s; did you mean NAME=${%s}?", secret, secret));
            continue;
        }
        if (json_is_string(value))
            muster_doc_append(env, name,
                              compose_scalar(c, compose_text(c, json_string_value(value))),
                              &c->memory);
        else
            compose_comment(s, TEXT(c, "%s has no value, and is left out.", name));
        if (!json_is_string(value) && to == s->group)
            compose_put(c, unset, NULL, name);
    }
    compose_put_all(c, to, "env", env);
    compose_put_all(c, to, "unset_env", unset);
}

static void convert_program(struct compose_service *s)
{
    struct compose *c = s->c;
    const json_t *entrypoint = compose_take(s, "entrypoint"), *command = compose_take(s, "command");
    const char *image = take_text(s, "image");
    if (compose_take(s, "build")) {
        image = image[0] ? image : TEXT(c, "%s-%s", compose_string(c->project, "name"), s->name);
        compose_warn(s, TEXT(c, "'build': first run `docker compose %sbuild %s`",
                             c->source[0] ? TEXT(c, "-f '%s' ", c->file) : "", s->name));
    }
    compose_put(c, s->group, "image", image);
    compose_put(c, s->group, "recreate", "true");
    compose_put(c, s->group, "like_docker", "true");
    if (json_is_true(compose_take(s, "read_only")))
        compose_put(c, s->group, "read_only", "true");
    if (json_is_array(entrypoint))
        compose_put_all(c, s->group, "run",
                        add_words(c, add_words(c, new_list(c), entrypoint, 0), command, 0));
    else if (json_is_array(command))
        muster_doc_append(s->group, "args", add_words(c, new_list(c), command, 0), &c->memory);
    compose_put(c, s->group, "user", take_text(s, "user"));
    compose_put_all(c, s->group, "group_add",
                    add_words(c, new_list(c), compose_take(s, "group_add"), 0));
    compose_put(c, s->group, "domainname", take_text(s, "domainname"));
    compose_put(c, s->group, "workdir", take_text(s, "working_dir"));
    convert_environment(s, s->group, compose_take(s, "environment"));
    /* A read from a terminal waits, too. */
    const bool has_terminal = json_is_true(compose_take(s, "tty"));
    if (json_is_true(compose_take(s, "stdin_open")) || has_terminal)
        compose_put(c, s->group, "stdin_open", "true");
    if (has_terminal)
        compose_comment(s, "'tty' keeps standard input open, but there is no terminal.");
    if (json_object_size(compose_take(s, "ulimits")))
        compose_comment(s, "Dropped 'ulimits'; a process may have 16384 open files.");
}

static void convert_hooks(struct compose_service *s)
{
    struct compose *c = s->c;
    struct muster_doc *hooks = new_list(c);
    json_t *list = compose_take(s, "post_start"), *keys, *value;
    const char *key;
    size_t i;
    json_array_foreach (list, i, keys) {
        struct muster_doc *hook = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
        muster_doc_append(hook, "run",
                          add_words(c, new_list(c), json_object_get(keys, "command"), 0),
                          &c->memory);
        compose_put(c, hook, "user", compose_unescape(c, compose_string(keys, "user")));
        compose_put(c, hook, "workdir", compose_unescape(c, compose_string(keys, "working_dir")));
        convert_environment(s, hook, json_object_get(keys, "environment"));
        compose_put_all(c, hooks, NULL, hook);
        json_object_foreach (keys, key, value)
            if (!compose_is_one_of(c, key, " command user working_dir environment "))
                compose_warn(s, TEXT(c, "dropped the unsupported key 'post_start.%s'", key));
    }
    compose_put_all(c, s->group, "post_start", hooks);
}

/* ---- names ---- */

const char *compose_group_name(struct compose *c, const char *service)
{
    return muster_member_names_reserved(service) ? TEXT(c, "service-%s", service) : service;
}

json_int_t compose_replicas(const json_t *service)
{
    const json_t *count = json_object_get(json_object_get(service, "deploy"), "replicas");
    count = count ? count : json_object_get(service, "scale");
    if (json_is_object(json_object_get(service, "provider"))) /* Compose starts no container */
        return 0;
    return json_is_integer(count) ? json_integer_value(count) : 1;
}

/* Returns whether the name is new. */
static bool claim(struct compose_service *s, const char *key, const char *name)
{
    const char *owner = compose_string(s->c->host_names, name);
    if (name[0] && !owner[0])
        return json_object_set_new(s->c->host_names, name, json_string(s->name)) == 0;
    if (name[0] && strcmp(owner, s->name) != 0)
        compose_warn(s, TEXT(s->c, "'%s': the name '%s' leads only to %s", key, name, owner));
    return false;
}

static bool has_network_alias(const json_t *service, const char *alias)
{
    const char *name;
    json_t *network, *value;
    size_t i;
    json_object_foreach (json_object_get(service, "networks"), name, network)
        json_array_foreach (json_object_get(network, "aliases"), i, value)
            if (json_is_string(value) && strcmp(json_string_value(value), alias) == 0)
                return true;
    return false;
}

/* Whether several services have this network alias, and no node or group has the name. */
static bool is_shared_alias(struct compose *c, const char *alias)
{
    const char *name;
    json_t *service;
    int count = 0;
    json_object_foreach (c->services, name, service) {
        if (strcmp(compose_string(service, "hostname"), alias) == 0)
            return false;
        count += has_network_alias(service, alias);
    }
    return count > 1 && !json_object_get(c->host_names, alias);
}

static void add_alias(struct compose_service *s, struct muster_doc *aliases, const char *key,
                      const char *name)
{
    struct compose *c = s->c;
    const bool is_shared = name && is_shared_alias(c, name);
    if (!name || !claim(s, key, is_shared ? TEXT(c, "%s of %s", name, s->name) : name))
        return;
    if (is_shared || compose_replicas(s->keys) > 1) {
        struct muster_doc *all = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
        compose_put(c, all, "all", name);
        compose_put_all(c, aliases, NULL, all);
    } else {
        compose_put(c, aliases, NULL, name);
    }
}

static void convert_networks(struct compose_service *s, struct muster_doc *aliases)
{
    struct compose *c = s->c;
    json_t *networks = compose_take(s, "networks"), *entry, *value;
    const char *name, *key, *prefix = TEXT(c, "%s:", s->name);
    size_t i;
    json_object_foreach (networks, name, entry) {
        json_array_foreach (json_object_get(entry, "aliases"), i, value)
            add_alias(s, aliases, "aliases", json_string_value(value));
        json_object_foreach (entry, key, value)
            if (strcmp(key, "aliases") != 0)
                compose_warn(s, TEXT(c, "dropped '%s' of network '%s'; use host names", key, name));
    }
    compose_take(s, "links"); /* they become aliases of their targets */
    json_object_foreach (c->services, name, entry) {
        json_array_foreach (json_object_get(entry, "links"), i, value) {
            const char *link = json_string_value(value);
            if (link && strncmp(link, prefix, strlen(prefix)) == 0)
                add_alias(s, aliases, "links", link + strlen(prefix));
        }
    }
}

/* Docker also resolves PROJECT-SERVICE-NUMBER and SERVICE.NETWORK. */
static void add_generated_names(struct compose_service *s, struct muster_doc *aliases)
{
    struct compose *c = s->c;
    const char *project = compose_string(c->project, "name"), *name;
    const char *prefix = TEXT(c, "%s-%s-", project, s->name);
    json_t *use;
    if (project[0] && !compose_string(s->keys, "container_name")[0] &&
        strlen(prefix) + strlen("256") <= LABEL_BYTES) {
        struct muster_doc *each = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
        compose_put(c, each, "each", prefix);
        if (compose_replicas(s->keys) > 1)
            compose_put_all(c, aliases, NULL, each);
        else
            add_alias(s, aliases, "name", TEXT(c, "%s1", prefix));
    }
    json_object_foreach (json_object_get(s->keys, "networks"), name, use) {
        const char *network =
            compose_string(json_object_get(json_object_get(c->project, "networks"), name), "name");
        if (network[0] && strlen(network) <= LABEL_BYTES)
            add_alias(s, aliases, "networks", TEXT(c, "%s.%s", s->name, network));
    }
}

/* Other modes remain among the dropped keys. */
static void convert_network_mode(struct compose_service *s)
{
    struct compose *c = s->c;
    const char *mode = compose_string(s->keys, "network_mode"), *name;
    json_t *other;
    json_object_foreach (c->services, name, other) {
        const char *container = TEXT(c, "container:%s", compose_string(other, "container_name"));
        if (compose_replicas(other) > 0 &&
            (strcmp(mode, TEXT(c, "service:%s", name)) == 0 || strcmp(mode, container) == 0)) {
            compose_take(s, "network_mode");
            compose_put(c, s->group, "network", compose_group_name(c, name));
            return;
        }
    }
}

static void convert_names(struct compose_service *s, bool is_one_shot)
{
    struct compose *c = s->c;
    struct muster_doc *nodes = new_list(c), *aliases = new_list(c);
    const char *hostname = take_text(s, "hostname");
    const json_int_t replicas = compose_replicas(s->keys);
    compose_take(s, "scale");
    take_inner(s, "deploy", "replicas");
    for (int i = 1; replicas > 1 && i <= replicas && i <= MUSTER_MEMBERS_MAX + 1; i++)
        compose_put(c, nodes, NULL, TEXT(c, "%s-%d", s->name, i));
    add_alias(s, replicas > 1 || muster_member_names_reserved(hostname) ? aliases : nodes,
              "hostname", hostname);
    add_alias(s, aliases, "services", s->name);
    add_alias(s, aliases, "container_name", take_text(s, "container_name"));
    convert_networks(s, aliases);
    add_generated_names(s, aliases);
    convert_network_mode(s);
    if (muster_member_names_reserved(s->name))
        compose_comment(s, TEXT(c, "'%s' is reserved, so timelines call it %s.", s->name,
                                compose_group_name(c, s->name)));
    if (replicas > 1 && hostname[0])
        compose_comment(s, "'hostname' resolves to all replicas, but each has a name of its own.");
    compose_put_all(c, s->group, "nodes", nodes);
    compose_put_all(c, s->group, "aliases", aliases);
    c->has_one_shots |= is_one_shot;
    if (!nodes->first)
        compose_put(c, nodes, NULL, compose_group_name(c, s->name));
    for (const struct muster_doc *node = nodes->first; node && !is_one_shot; node = node->next)
        compose_put(c, c->targets, NULL, node->text);
}

/* ---- starting and stopping ---- */

static bool is_awaited(const struct compose_service *s, const char *condition)
{
    const char *name;
    json_t *other;
    json_object_foreach (s->c->services, name, other) {
        const json_t *need = json_object_get(json_object_get(other, "depends_on"), s->name);
        if (strcmp(compose_string(need, "condition"), condition) == 0)
            return true;
    }
    return false;
}

static void convert_health(struct compose_service *s, bool is_one_shot)
{
    struct compose *c = s->c;
    struct muster_doc *ready = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    struct muster_doc *command = new_list(c);
    const json_t *test = is_one_shot ? NULL : take_inner(s, "healthcheck", "test");
    const char *kind = compose_unescape(c, json_string_value(json_array_get(test, 0)));
    take_inner(s, "healthcheck", "start_period"); /* it lengthens the run */
    if (json_is_true(take_inner(s, "healthcheck", "disable")) || strcmp(kind, "NONE") == 0 ||
        is_one_shot) {
        compose_put(c, ready, is_one_shot ? "exits" : "at_once", "true");
    } else if (kind[0]) {
        const char *timeout = duration_of(c, take_inner(s, "healthcheck", "timeout"));
        if (strcmp(kind, "CMD-SHELL") == 0) {
            compose_put(c, command, NULL, "/bin/sh");
            compose_put(c, command, NULL, "-c");
        }
        compose_put_all(c, ready, "command", add_words(c, command, test, 1));
        compose_put(c, ready, "timeout", timeout ? timeout : "30s");
    }
    compose_put_all(c, s->group, "ready", ready);
}

static void convert_dependencies(struct compose_service *s)
{
    struct compose *c = s->c;
    struct muster_doc *after = new_list(c);
    json_t *needs = compose_take(s, "depends_on"), *need;
    const char *name;
    json_object_foreach (needs, name, need) {
        const json_t *other = json_object_get(c->services, name);
        struct muster_doc *started = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
        compose_put(c, started, "started", compose_group_name(c, name));
        if (json_is_true(json_object_get(need, "restart")))
            compose_comment(s, TEXT(c, "Dropped 'restart' of its dependency on %s.", name));
        if (json_is_false(json_object_get(need, "required")))
            compose_comment(s, TEXT(c, "Dropped 'required' of its dependency on %s.", name));
        if (!other || compose_replicas(other) < 1)
            compose_warn(s, TEXT(c, "'depends_on': %s is not in the scenario", name));
        else if (strcmp(compose_string(need, "condition"), "service_started") == 0)
            compose_put_all(c, after, NULL, started);
        else
            compose_put(c, after, NULL, compose_group_name(c, name));
    }
    compose_put_all(c, s->group, "after", after);
}

/* `deploy.restart_policy` takes precedence over `restart`. */
static const char *restart_policy_of(struct compose_service *s)
{
    const json_t *policy = json_object_get(json_object_get(s->keys, "deploy"), "restart_policy");
    json_t *rest = json_object_get(json_object_get(s->rest, "deploy"), "restart_policy");
    const char *restart = take_text(s, "restart"), *when = compose_string(policy, "condition");
    const long long attempts = json_integer_value(json_object_get(policy, "max_attempts"));
    if (!json_is_object(policy))
        return restart[0] && strcmp(restart, "none") != 0 ? restart : "no";
    json_object_del(rest, "condition");
    json_object_del(rest, "delay");
    if (compose_is_one_of(s->c, when, " none no "))
        return "no";
    compose_put(s->c, s->group, "restart_after",
                duration_of(s->c, json_object_get(policy, "delay")));
    if (strcmp(when, "on-failure") != 0)
        return when[0] && strcmp(when, "any") != 0 ? when : "always";
    json_object_del(rest, "max_attempts");
    return attempts > 0 ? TEXT(s->c, "on-failure:%lld", attempts) : when;
}

static void convert_ending(struct compose_service *s, bool is_one_shot)
{
    struct compose *c = s->c;
    struct muster_service_config config = {0};
    const char *policy = restart_policy_of(s), *signal = take_text(s, "stop_signal");
    /* Without any policy, even an exit with 0 fails the run. */
    const bool is_server = json_array_size(json_object_get(s->keys, "ports")) ||
                           json_array_size(json_object_get(s->keys, "expose")) ||
                           muster_doc_get(muster_doc_get(s->group, "ready"), "command") ||
                           is_awaited(s, "service_healthy");
    if (is_one_shot || !is_server || strcmp(policy, "no") != 0)
        compose_put(c, s->group, "restart", policy);
    if (!is_one_shot && is_server && strcmp(policy, "no") != 0)
        compose_put(c, s->group, "server", "true");
    if (muster_service_set_stop_signal(&config, signal))
        compose_put(c, s->group, "stop_signal", muster_service_stop_signal_name(&config));
    else if (signal[0])
        compose_warn(s, TEXT(c, "dropped 'stop_signal'; muster cannot send %s", signal));
    compose_put(c, s->group, "stop_timeout", duration_of(c, compose_take(s, "stop_grace_period")));
}

/* ---- the rest ---- */

/* Warns of the keys that matter. Returns the others, each after ", ". */
static const char *report_dropped(struct compose_service *s, json_t *rest, const char *prefix)
{
    struct compose *c = s->c;
    const char *key, *list = "";
    json_t *value;
    json_object_foreach (rest, key, value) {
        const char *path = TEXT(c, "%s%s", prefix, key);
        if (json_is_null(value) || (json_is_object(value) && !json_object_size(value)))
            continue;
        if (compose_is_one_of(c, path, nested))
            list = TEXT(c, "%s%s", list, report_dropped(s, value, TEXT(c, "%s.", path)));
        else if (compose_is_one_of(c, path, harmless) || strncmp(key, "x-", 2) == 0)
            list = TEXT(c, "%s, %s", list, path);
        else
            compose_warn(s, TEXT(c, "dropped the unsupported key '%s'%s", path,
                                 strcmp(path, "network_mode") == 0
                                     ? "; each node has its own address and localhost"
                                     : ""));
    }
    return list;
}

/* No escape would do: whether muster replaces $(NAME) depends on the variables of the image. */
static void report_references(struct compose_service *s, const struct muster_doc *node)
{
    for (const char *at = node->text; at && (at = strstr(at, "$(")); at++) {
        const int size = (int)strspn(at + 2, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
        if (size > 0 && at[2 + size] == ')' && strncmp(at, "$(MUSTER_", strlen("$(MUSTER_")) != 0)
            compose_warn(s, TEXT(s->c, "unlike Docker, muster replaces %.*s if that variable is "
                                       "set; to keep it then, double the $", size + 3, at));
    }
    for (const struct muster_doc *child = node->first; child; child = child->next)
        report_references(s, child);
}

void compose_service_convert(struct compose_service *s)
{
    const bool is_one_shot = is_awaited(s, "service_completed_successfully");
    convert_program(s);
    const bool is_test = compose_test_convert(s);
    convert_names(s, is_one_shot || is_test);
    compose_mounts_convert(s);
    convert_dependencies(s);
    convert_hooks(s);
    convert_health(s, is_one_shot);
    if (is_test)
        compose_take(s, "restart"); /* the note on the service says when it runs instead */
    else
        convert_ending(s, is_one_shot);
    report_references(s, s->group);
    const char *dropped = report_dropped(s, s->rest, "");
    if (dropped[0])
        compose_comment(s, TEXT(s->c, "Dropped:%s", dropped + 1));
}
