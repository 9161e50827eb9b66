/* SPDX-License-Identifier: Apache-2.0 */
/* The door of the loader: a scenario's own fields, then every part in the order in which they build
 * on one another. */
#include "sim/scenario/load/scenario_inside.h"

#include "config/node/daemon_fields.h"
#include "config/node/member_names.h"
#include "config/yaml/document_edit.h"
#include "config/yaml/document_write.h"
#include "config/yaml/path_beside.h"
#include "core/base/text.h"
#include "sim/scenario/load/load_allow.h"
#include "sim/scenario/load/load_finally.h"
#include "sim/scenario/load/load_prepare.h"
#include "sim/scenario/load/load_workload.h"
#include "sim/scenario/decrypted_nodes.h"
#include "sim/scenario/start_date.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/scenario/stored/migration.h"
#include "sim/scenario/stored/origin.h"
#include "sim/scenario/stored/secret_values.h"
#include "sim/scenario/time_option.h"
#include "sim/stretch.h"
#include "sim/verb.h"
#include "sim/world/machines/initial_config.h"
#include "sim/world/scenario_hash.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define TEXT_MAX  511
#define NAME_SIZE 160 /* bytes; the names of traces and findings add to it */
#define TAGS_MAX  32

static const struct muster_field cluster_fields[] = {
    FIELD("process", TEXT, "`muster`, one of your own, a script such as `lock.lua`, or `command`",
          .otherwise = "`muster`"),
    FIELD("script", TEXT, "with `process: lua`: the script itself; otherwise Lua properties"),
    FIELD("modules", TEXT, "Lua source for `require`, in place of files; corpora embed it here",
          .form = MUSTER_FIELD_BY_NAME),
    FIELD("nodes", NUMBER,
          "number of "
          "nodes",
          .least = 1, .most = MUSTER_MEMBERS_MAX, .otherwise = "3; none with only `groups`"),
    FIELD("nodes", TEXT, "their names", .form = MUSTER_FIELD_LIST, .least = 1,
          .most = MUSTER_MEMBERS_MAX, .otherwise = "`n1`, `n2`, …"),
    FIELD("voters", NUMBER,
          "number of voters, taken from the first nodes; at most `nodes`, or 3 without it",
          .least = 1, .most = MUSTER_VOTERS_MAX,
          .otherwise = "all of `nodes`, at most 15; up to 3 with only "
                       "`groups`"),
    FIELD("start", RANGE, "start time; a range is sampled per node", .otherwise = "0s",
          .example = "0s..3s"),
    FIELD("next", TEXT, "the voters after a change, for `restart: n1, electorate: next`",
          .form = MUSTER_FIELD_LIST, .least = 1, .most = MUSTER_VOTERS_MAX),
    FIELD("electorate", MAPPING, "as in a daemon's config", .fields = muster_electorate_fields,
          .example = "{generation: 2, previous: [n1, n2, n3]}"),
    FIELD("config", ANY, "process config; for `muster`, a member's config"),
    FIELD("configs", ANY,
          "named overrides of `config`, for `restart: n1, config: NAME`; `null` restores the "
          "default. For `muster`, `nodes: [n3]` in one lists the members that start with it",
          .form = MUSTER_FIELD_BY_NAME),
    FIELD("daemons", BOOLEAN, "with `process: muster`: run the real musterd, in virtual time",
          .otherwise = "false"),
    FIELD("commands", SCALAR, "with `process: command`: named commands, for `exec: n1, run: NAME`",
          .form = MUSTER_FIELD_LISTS_BY_NAME),
    FIELD("groups", ANY, "with `process: command`: further nodes, which run other programs",
          .form = MUSTER_FIELD_BY_NAME),
    FIELD("secrets", TEXT, "more strings to mask in the output of programs or musterd",
          .form = MUSTER_FIELD_LIST),
    {0},
};

#define X(id, name, what) FIELD(name, BOOLEAN, what, .otherwise = "true"),
static const struct muster_field assumption_fields[] = {MUSTER_ASSUMPTIONS(X){0}};
#undef X

static const char *const failures[] = {"always", "sometimes", NULL};

const struct muster_field muster_scenario_fields[] = {
    FIELD("version", NUMBER, "the file format; an older one is converted at load",
          .required = true, .least = 1, .most = MUSTER_SCENARIO_VERSION, .example = "2"),
    FIELD("name", TEXT, "name used for reports and trace files", .pattern = "[^/]{1,160}",
          .otherwise = "the file's name"),
    FIELD("description", TEXT, "the scenario's purpose, in one sentence"),
    FIELD("tags", TEXT, "words for `--filter`", .form = MUSTER_FIELD_LIST, .most = TAGS_MAX),
    FIELD("seeds", NUMBER, "runs once with this seed"),
    FIELD("seeds", TEXT, "runs once with each of these seeds", .pattern = "[0-9]+ *[.][.] *[0-9]+",
          .otherwise = "1..1", .example = "1..20"),
    FIELD("duration", TIME, "length of a run", INTO(muster_scenario, duration),
          .required = true, .least = 1, .most = TIME_MAX, .example = "60s"),
    FIELD("stretch", MAPPING,
          "time that is added to a run of programs, with few requests and restarts in it",
          .fields = muster_stretch_fields),
    FIELD("include", TEXT, "a fragment (`*.inc.yaml`) or scenario that is merged beneath this one"),
    FIELD("include", TEXT, "several of them", .form = MUSTER_FIELD_LIST),
    FIELD("origin", MAPPING, "in a copy of a scenario: the original, for its changes and secrets",
          .fields = muster_origin_fields),
    FIELD("env", SCALAR, "what `${NAME}` stands for", .form = MUSTER_FIELD_BY_NAME),
    FIELD("parameters", SCALAR, "the same; these win", .form = MUSTER_FIELD_BY_NAME),
    FIELD("cluster", MAPPING, "nodes and their process", .fields = cluster_fields),
    FIELD("network", MAPPING, "how links behave", .fields = muster_network_fields),
    FIELD("clocks", MAPPING, "clock skew and drift per node, and `date`: a timestamp or `now`",
          .form = MUSTER_FIELD_BY_NAME, .fields = muster_clock_fields),
    FIELD("store", MAPPING, "Redis", .fields = muster_store_fields,
          .example = "{replicas: 1}"),
    FIELD("disk", MAPPING, "the nodes' disks", .fields = muster_disk_fields),
    FIELD("health", MAPPING, "timed health changes per node; other fields keep their values",
          .form = MUSTER_FIELD_LISTS_BY_NAME, .fields = muster_health_fields),
    FIELD("targets", MAPPING, "what actions act on", .form = MUSTER_FIELD_BY_NAME,
          .fields = muster_targets_fields),
    FIELD("action_on_crash", WORD, "the `on_crash` of all targets, including the built-in one",
          INTO(muster_scenario, action_on_crash), .words = muster_action_fates,
          .otherwise = "`random` with `process: muster`, else `continues`"),
    FIELD("prepare", BOOLEAN,
          "the load and a search's faults wait until requests work and the system has settled",
          .otherwise = "false"),
    FIELD("prepare", MAPPING, "as true, after these set-up steps, each retried until it succeeds",
          .form = MUSTER_FIELD_LIST, .fields = muster_prepare_fields),
    FIELD("workload", MAPPING, "client operations, and the model that their history must satisfy",
          .fields = muster_workload_fields),
    FIELD("timeline", MAPPING, "faults and commands to inject", .form = MUSTER_FIELD_LIST,
          .fields = muster_entry_fields),
    FIELD("schedule", MAPPING, "reseeds the run or fixes its order of events",
          .form = MUSTER_FIELD_LIST, .fields = muster_luck_fields),
    FIELD("expect", MAPPING, "expected outcomes", .form = MUSTER_FIELD_LIST,
          .fields = muster_expect_fields),
    FIELD("always", TEXT, "safety properties that must have been exercised",
          .form = MUSTER_FIELD_LIST),
    FIELD("never", TEXT,
          "events that must not occur, even under the faults of a search; a program declares its "
          "own under `events`",
          .form = MUSTER_FIELD_LIST, .example = "[corrupt]"),
    FIELD("eventually", TEXT, "liveness properties", .form = MUSTER_FIELD_LIST),
    FIELD("finally", MAPPING, "commands that must succeed once the system has recovered",
          .form = MUSTER_FIELD_LIST, .fields = muster_finally_fields),
    FIELD("recovery", TIME,
          "in virtual time, the system must recover this soon after its faults and `duration`",
          .least = MUSTER_SECOND, .most = TIME_MAX, .otherwise = "10m"),
    FIELD("recovery", BOOLEAN, "… `false`: it need not recover"),
    FIELD("recovery", TEXT,
          "… these nodes or groups must, even if others stay down or lose data; one item may be "
          "the time",
          .form = MUSTER_FIELD_LIST, .example = "[n1]"),
    FIELD("recurs", TEXT,
          "in virtual time: patterns for calls or log lines of programs that must go on after the "
          "faults, even if other work does",
          .form = MUSTER_FIELD_LIST, .example = "['^GET /next$']"),
    FIELD("allow", MAPPING, "failures that do not fail a run; each failure prints its entry",
          .form = MUSTER_FIELD_LIST, .fields = muster_allow_fields),
    FIELD("tolerates", ANY,
          "how many nodes may be away while the others must make progress: a number or `minority`, "
          "or those by group; `voters: true` follows the nodes' `voters` events",
          .example = "{nodes: 1}"),
    FIELD("strict", BOOLEAN,
          "fail a run that causes a warning; `--strict` also fails on warnings about a whole "
          "scenario",
          INTO(muster_scenario, strict)),
    FIELD("assumptions", MAPPING,
          "assumptions that hold; `false` "
          "drops one",
          .fields = assumption_fields),
    FIELD("expect_failure", TEXT, "the run passes if this property fails"),
    FIELD("expect_failure", WORD, "… `sometimes`: in at least one run", .words = failures,
          .form = MUSTER_FIELD_BY_NAME, .example = "{one_leader: sometimes}"),
    FIELD("events_max", NUMBER, "event limit per run; programs' events do not count",
          INTO(muster_scenario, events_max), .usual = 50000000, .least = 1,
          .most = UINT64_C(1000000000000)),
    FIELD("trace_payloads", NUMBER,
          "bytes of each network message of a program that traces keep",
          INTO(muster_scenario, trace_payloads), .usual = 1 << 20, .most = 1 << 24),
    FIELD("decrypt", TEXT,
          "programs, by node or group, whose TLS muster reads; by default the servers of "
          "`fuzz.proxied` and `answer`",
          .form = MUSTER_FIELD_LIST, .example = "[payments]"),
    FIELD("lenient", BOOLEAN,
          "makes `optional` the timeline's default, and ignores unexercised properties and "
          "impossible steps of `schedule`",
          INTO(muster_scenario, lenient)),
    FIELD("must_reach", TEXT,
          "properties, and `timeline`, that at least one seed must exercise in virtual time",
          .form = MUSTER_FIELD_LIST),
    FIELD("fuzz", MAPPING, "bounds on the faults that `muster fuzz` adds",
          .fields = muster_fuzz_fields),
    FIELD("finding", MAPPING, "the identity of a saved failure; muster writes it",
          .fields = muster_finding_fields),
    {0},
};

/* ---- the scenario's own fields ---- */

/* The file's name without folder and ending; "-" is standard input. */
static const char *stem(struct loader *l, const char *path)
{
    const char *name = strcmp(path, "-") == 0 ? "stdin" : muster_path_name(path);
    const char *dot = strrchr(name, '.');
    size_t size = dot && dot > name ? (size_t)(dot - name) : strlen(name);
    if (size > NAME_SIZE)
        for (size = NAME_SIZE; size > 1 && (name[size] & 0xc0) == 0x80;)
            size--;
    return muster_memory_copy(&l->memory, name, size);
}

static void load_name(struct loader *l, const struct muster_doc *root, const char *path)
{
    char text[TEXT_MAX + 1];
    const struct muster_doc *name = masked(l, muster_field_value(root, "name")),
                            *defends = masked(l, muster_field_value(root, "description"));
    l->s->name = stem(l, path);
    l->s->defends = "";
    if (defends && muster_doc_text(defends, text, sizeof text, l->d) == 0)
        l->s->defends = muster_memory_copy(&l->memory, defends->text, strlen(defends->text));
    if (!name || muster_doc_text(name, text, NAME_SIZE + 1, l->d) != 0)
        return;
    l->s->name = name->text;
    if (strchr(name->text, '/'))
        COMPLAIN(l, name->mark, "'%.60s' becomes part of file names; remove the '/'", name->text);
}

static void load_tags(struct loader *l, const struct muster_doc *root)
{
    uint32_t n = 0;
    const struct muster_doc *list =
        masked(l, muster_field_part(muster_scenario_fields, root, "tags", l->d));
    const char **tags = muster_memory_take(&l->memory, (TAGS_MAX + 1) * sizeof *tags);
    l->s->tags = tags;
    for (const struct muster_doc *one = list ? list->first : NULL; one; one = one->next) {
        if (n == TAGS_MAX) {
            COMPLAIN(l, one->mark, "more than %d tags", TAGS_MAX);
            return;
        }
        if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "a word", l->d) == 0)
            tags[n++] = one->text;
    }
}

static bool read_seed(struct loader *l, struct muster_doc node, uint64_t *ret_seed)
{
    struct muster_diagnostics *unheard = muster_memory_take(&l->memory, sizeof *unheard);
    node.quoted = false; /* a seed may stand in quotes */
    return muster_doc_integer(&node, 0, UINT64_MAX, ret_seed, unheard) == 0;
}

/* "7" or "1..20", both ends included */
static void load_seeds(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *node = muster_field_value(root, "seeds");
    l->s->seed_first = l->s->seed_last = 1;
    if (!node || muster_doc_expect(node, MUSTER_NODE_SCALAR, "seeds such as 1..20", l->d) != 0)
        return;
    uint64_t first = 0, last = 0;
    struct muster_doc low, high;
    (void)split_range(l, node, &low, &high);
    if (!read_seed(l, low, &first) || !read_seed(l, high, &last))
        COMPLAIN(l, node->mark, "'%.60s' are no seeds; write one number or a range such as 1..20",
                 node->text);
    else if (first > last || last > MUSTER_INTEGER_MAX)
        COMPLAIN(l, node->mark,
                 first > last ? "'%.60s' ends before it begins"
                              : "'%.60s' is out of range; seeds end at 2^53 - 1",
                 node->text);
    else {
        l->s->seed_first = first;
        l->s->seed_last = last;
    }
}

/* ---- cluster ---- */

static void load_process(struct loader *l, const struct muster_doc *cluster)
{
    const char *names[64];
    uint32_t n = 0;
    const struct muster_doc *node = muster_field_value(cluster, "process");
    const char *name = muster_default_system->process->name;
    if (node && muster_doc_expect(node, MUSTER_NODE_SCALAR, "the name of a process", l->d) == 0)
        name = script_process_name(node->text);
    for (const struct muster_process *const *p = l->registry->processes; p && *p; p++) {
        if (strcmp((*p)->name, name) == 0)
            l->s->process = *p;
        if (n < 63)
            names[n++] = (*p)->name;
    }
    names[n] = NULL;
    if (l->s->process)
        return;
    const char *script = node ? near_script(l, node) : NULL;
    const struct muster_doc unnamed = {.text = name, .mark = node ? node->mark : cluster->mark};
    if (script)
        COMPLAIN(l, node->mark, "unknown process '%.60s', did you mean '%.60s'?", name, script);
    else
        complain_unknown(l, &unnamed, "process", names);
}

static void load_members(struct loader *l, const struct muster_doc *cluster)
{
    struct muster_scenario *s = l->s;
    const struct muster_doc *nodes = muster_field_value(cluster, "nodes");
    bool named = nodes && nodes->kind == MUSTER_NODE_SEQUENCE;
    s->members = 3;
    if (named && muster_member_names_load(nodes, s->names, &s->members, l->d) != 0)
        s->members = s->members > 0 ? s->members : 1; /* complained of */
    else if (!named)
        take_count(l, cluster, "nodes", 1, MUSTER_MEMBERS_MAX, &s->members);
    s->voters = s->members < MUSTER_VOTERS_MAX ? s->members : MUSTER_VOTERS_MAX;
    take_count(l, cluster, "voters", 1, s->voters, &s->voters);
    const struct muster_doc *start = muster_field_value(cluster, "start");
    if (start && load_times(l, start, TIME_MAX, &s->start.min, &s->start.max))
        check_end(l, start, s->start.max);
    for (uint32_t i = 0; i < s->members && !s->names[i]; i++) {
        char name[16];
        int size = snprintf(name, sizeof name, "n%u", (unsigned)i + 1);
        s->names[i] = muster_memory_copy(&l->memory, name, (size_t)size);
    }
}

static void load_cluster(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *cluster =
        muster_field_part(muster_scenario_fields, root, "cluster", l->d);
    if (!cluster)
        cluster = empty_mapping(l, root->mark);
    l->cluster = cluster;
    l->commands = muster_field_part(cluster_fields, cluster, "commands", l->d);
    load_process(l, cluster);
    load_members(l, cluster);
    load_groups(l, cluster);
    load_electorates(l, cluster);
    load_configs(l, cluster);
    if (muster_host_of(l->s)->configure)
        muster_host_of(l->s)->configure(l->s, cluster, &l->memory, l->d);
    else if (l->commands)
        COMPLAIN(l, l->commands->key_mark, "'commands' needs 'process: command'");
    load_script(l, cluster);
}

static void check_daemons(struct loader *l)
{
    const struct muster_doc *node =
        muster_field_value(muster_field_value(l->s->root, "cluster"), "daemons");
    const struct muster_host *host = muster_host_of(l->s);
    if (!node || (node->text && strcmp(node->text, "false") == 0))
        return;
    l->s->fuzz.surroundings = false; /* real daemons share one clock and one disk */
    if (!muster_runs_daemons(l->s))
        COMPLAIN(l, node->mark, "'daemons' is true or false");
    else if (muster_date_of(l->s->root))
        COMPLAIN(l, muster_date_of(l->s->root)->key_mark, "'date' does not work with 'daemons'");
    else if (!host->open || host->process)
        COMPLAIN(l, node->key_mark,
                 "'daemons' needs 'process: muster', and `muster` on Linux; for a custom daemon, "
                 "write a scenario with `muster new --daemon`");
}

/* After the other errors, because one in `cluster` leaves the host unknown. */
static void check_stretch(struct loader *l)
{
    const struct muster_doc *section = muster_field_value(l->s->root, "stretch");
    if (section && !muster_host_of(l->s)->check_recovery)
        COMPLAIN(l, section->key_mark,
                 "'stretch' needs 'process: command' with 'time: virtual'; raise 'duration'");
}

/* ---- the door ---- */

static void load_all(struct loader *l, const struct muster_doc *root, const char *path)
{
    muster_fields_default(muster_scenario_fields, l->s);
    l->s->duration = TIME_MAX; /* until it is known, nothing is late */
    muster_fields_read(muster_scenario_fields, root, "a mapping", l->s, l->d);
    l->s->redaction = secrets_load(inline_configs_quietly(l, root), &l->memory, l->d);
    load_name(l, root, path);
    load_tags(l, root);
    muster_finding_check(root, l->d);
    load_seeds(l, root);
    load_store(l, root); /* before whatever names a replica or a master */
    load_cluster(l, root);
    load_allow(l, root);
    load_recurs(l, root);
    load_fuzz(l, root);
    load_stretch(l, root);
    load_targets(l, root);
    load_network(l, root);
    load_clocks(l, root);
    load_disk(l, root);
    load_bindings(l, root);
    load_prepare(l, root);
    load_workload(l, root);
    load_health(l, root);
    load_timeline(l, root);
    (void)muster_field_part(muster_scenario_fields, root, "decrypt", l->d);
    (void)muster_decrypted_nodes(l->s, l->d->errors == 0 ? l->d : NULL);
    load_luck(l, root);
    sum_health(l);
    load_expectations(l, root);
    load_tolerance(l, root);
    load_finally(l, root);
    load_properties(l, root);
    const char **bindings = muster_memory_take(&l->memory, (l->bindings + 1) * sizeof *bindings);
    memcpy(bindings, l->binding, l->bindings * sizeof *bindings);
    l->s->bindings = bindings;
    l->s->binding_count = l->bindings;
}

struct muster_scenario *muster_scenario_load(const char *path, struct muster_sources *sources,
                                             const struct muster_registry *registry,
                                             struct muster_diagnostics *d)
{
    assert(path && sources && registry && d);
    struct muster_memory memory = {0};
    struct loader *l = muster_memory_take(&memory, sizeof *l);
    *l = (struct loader){.registry = registry, .d = d};
    l->s = muster_memory_take(&l->memory, sizeof *l->s);
    l->s->path = muster_memory_copy(&l->memory, path, strlen(path));
    uint32_t errors = d->errors;
    const struct muster_doc *root = read_files(l, path, sources);
    l->s->root = root;
    if (root)
        load_all(l, root, path);
    if (root && d->errors == errors) {
        root = muster_migrate_configs(inline_configs(l, root, muster_system_of(l->s)), &l->memory);
        root = inline_script(root, sources, &l->memory, d);
    }
    l->s->root = root;
    struct muster_scenario *s = l->s;
    if (root && d->errors == errors) {
        check_daemons(l);
        check_stretch(l);
        muster_initial_configs_check(s, d);
    }
    if (root && d->errors == errors && muster_host_of(s)->validate)
        muster_host_of(s)->validate(s, d);
    secrets_protect_sources(root, s->redaction, sources, d);
    if (root && d->errors == errors) {
        s->sources = *sources;
        *sources = (struct muster_sources){0};
        s->memory = l->memory.newest;
    } else {
        muster_memory_free(&l->memory); /* the sources stay with the caller, for the complaints */
        s = NULL;
    }
    muster_memory_free(&memory);
    return s;
}

void muster_scenario_free(struct muster_scenario *s)
{
    if (!s)
        return;
    struct muster_memory memory = {s->memory};
    muster_sources_free(&s->sources);
    muster_memory_free(&memory);
}
