/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the `workload` section. */
#include "sim/scenario/load/load_workload.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/path_beside.h"
#include "config/yaml/source_text.h"
#include "sim/document/document_parts.h"
#include "sim/document/mentioned_variables.h"
#include "sim/history/http_request.h"
#include "sim/history/lua_model.h"
#include "sim/history/models.h"
#include "sim/history/notation.h"
#include "sim/history/operations.h"
#include "sim/history/request_line.h"
#include "sim/history/workload.h"
#include "sim/judge/allowed.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/scenario/group_changes.h"
#include "sim/scenario/key_variable.h"
#include "sim/scenario/load/load_finally.h"

#define PREPARED_TAIL (2 * MUSTER_SECOND)

static const struct muster_field command_fields[] = {
    FIELD("on", WHO, "nodes or groups that run the command", .otherwise = "the first node",
          .example = "n1"),
    FIELD("run", SCALAR, "the program and its arguments", .form = MUSTER_FIELD_LIST,
          .otherwise = "the program of an idle group", .example = "[sh, order.sh]"),
    FIELD("run", TEXT, "the name of one of `cluster.commands`"),
    FIELD("run", MAPPING, "an HTTP request, which needs no process",
          .fields = muster_request_fields),
    FIELD("concurrency", NUMBER, "copies that run at a time on each of these nodes",
          INTO(muster_workload_command, concurrency), .least = 1,
          .most = MUSTER_WORKLOAD_COPIES_MAX, .otherwise = "that of `workload` if given, or 2"),
    FIELD("every", RANGE, "the pause before a copy runs again",
          .otherwise = "that of `workload` if given, or 100ms..1s"),
    FIELD("timeout", TIME, "a copy is killed after this time",
          INTO(muster_workload_command, entry.exec.timeout), .least = 1, .most = TIME_MAX,
          .otherwise = "that of `workload` if given, or none"),
    FIELD("invariants", SCALAR,
          "failures that are violations at any time: exit codes, tests whose assertions count, or "
          "`" MUSTER_ALL_ASSERTIONS "` for those of all tests",
          .form = MUSTER_FIELD_LIST, .example = "[3, test_charged_once]"),
    {0},
};

const struct muster_field muster_workload_fields[] = {
    FIELD("commands", MAPPING, "programs that run repeatedly during the faults, and may fail",
          .form = MUSTER_FIELD_LIST, .fields = command_fields),
    FIELD("write", TEXT,
          "a shell command that stores `$ID`, and exits with 0 if that was acknowledged"),
    FIELD("write", MAPPING, "… or an HTTP request", .fields = muster_request_fields),
    FIELD("read", TEXT,
          "a shell command that prints all stored ids, or looks up and prints `$ID`; if both use "
          "`$KEY`, it prints the id under that key, and the model is `kv`"),
    FIELD("read", MAPPING, "… or an HTTP request", .fields = muster_request_fields),
    FIELD("template", TEXT, "the Antithesis test template to run, or `none`",
          .otherwise = "the seed chooses among those on the nodes"),
    FIELD("model", TEXT,
          "`register`, `kv`, `mutex`, `set`, `queue`, `transactions`, a Lua file, or `none` to "
          "only record; `" MUSTER_EXACTLY_ONCE "` is a set whose `read` may print no id twice",
          .example = "register"),
    FIELD("isolation", WORD, "the level that `transactions` must keep",
          INTO(muster_workload, model.isolation), .words = muster_isolation_names,
          .usual = MUSTER_SERIALIZABLE),
    FIELD("script", TEXT, "with `model: lua`: the model itself"),
    FIELD("initial", ANY, "initial value of a register or of each key", .otherwise = "null"),
    FIELD("clients", WHO, "nodes or groups that are given operations",
          .otherwise = "none: nodes record their own"),
    FIELD("concurrency", NUMBER, "clients on each of these nodes",
          INTO(muster_workload, concurrency), .least = 1, .most = 64,
          .otherwise = "1; with `overlap`, 2 at half the pace"),
    FIELD("overlap", BOOLEAN,
          "with `write`: two clients share the turns of one, and one joins the other's writes",
          .otherwise = "only for one node's requests with `$KEY`, without `concurrency` or "
                       "`every`"),
    FIELD("operations", NUMBER, "relative frequency of each function", .form = MUSTER_FIELD_BY_NAME,
          .otherwise = "depends on the model", .example = "{read: 2, write: 1}"),
    FIELD("keys", NUMBER, "number of keys in use at a time", INTO(muster_workload, keys),
          .least = 1, .most = 10000, .otherwise = "3 for kv, 5 for transactions"),
    FIELD("every", RANGE, "a client's pause between operations",
          .otherwise = "10ms..100ms; with `write`, 200ms..600ms"),
    FIELD("vary", BOOLEAN,
          "the seed changes the mix and the rate, and aims most operations at the leader or a "
          "fault's victim",
          INTO(muster_workload, varies)),
    FIELD("when", TEXT,
          "`leader_elected` or one of your own events; it ends this pause for the node's clients, "
          "at most once per shortest pause",
          .otherwise = "with `$KEY`, `leader_elected`"),
    FIELD("timeout", TIME, "time after which an operation's outcome is unknown",
          INTO(muster_workload, timeout), .usual = MUSTER_SECOND, .least = 1, .most = TIME_MAX),
    FIELD("from", TIME, "when operations start", INTO(muster_workload, from), .most = TIME_MAX),
    FIELD("until", TIME, "when they stop", INTO(muster_workload, until), .least = 1,
          .most = TIME_MAX,
          .otherwise = "after 80% of the time that `from` and `settle` leave, and with "
                       "`prepare` at most 2s before its end; without `clients`, at its end"),
    FIELD("settle", TIME,
          "wait between `until` or the last fault and the final reads; `until` plus this must be "
          "less than `duration`",
          INTO(muster_workload, settle), .least = MUSTER_MILLISECOND, .most = TIME_MAX,
          .otherwise = "1s for set, queue and transactions, else 1ms"),
    FIELD("within", TIME,
          "`read` is repeated for so long while it lacks an acknowledged id, even after `duration`",
          INTO(muster_workload, within), .least = MUSTER_MILLISECOND, .most = TIME_MAX,
          .otherwise = "it is not repeated; for a queue, 1m"),
    FIELD("steps", NUMBER, "step budget of the linearizability search, per key",
          INTO(muster_workload, model.steps), .usual = MUSTER_MODEL_STEPS, .least = 1,
          .most = MUSTER_INTEGER_MAX),
    FIELD("memory_mib", NUMBER, "its memory budget", INTO(muster_workload, model.memory_mib),
          .usual = MUSTER_MODEL_MEMORY_MIB, .least = 1, .most = MUSTER_MODEL_MEMORY_MIB_MAX),
    {0},
};

static const struct muster_source *open_model(const struct muster_doc *model,
                                              struct muster_sources *sources,
                                              struct muster_memory *m, struct muster_diagnostics *d)
{
    const char *path = muster_path_beside(m, model->mark.source->path, model->text);
    return muster_source_open_text(sources, path, d, model->mark);
}

static bool names_file(const struct muster_doc *model)
{
    const char *suffix = model && model->text ? strrchr(model->text, '.') : NULL;
    return suffix && strcmp(suffix, ".lua") == 0;
}

/* The value of a key, which is an error unless it applies. */
static const struct muster_doc *value_if(struct loader *l, const struct muster_doc *section,
                                         const char *key, bool applies, const char *needs)
{
    const struct muster_doc *node = muster_field_value(section, key);
    if (node && !applies)
        COMPLAIN(l, node->key_mark, "'%s' needs %s", key, needs);
    return applies ? node : NULL;
}

static bool has_item_commands(const struct muster_doc *section)
{
    return muster_field_value(section, "write") || muster_field_value(section, "read");
}

/* For a workload that states no model. KEY in a client's `env` is the scenario's own variable. */
static bool uses_keys(struct loader *l, const struct muster_doc *section, const bool *is_client)
{
    for (uint32_t p = 0; p < l->s->members; p++) {
        const struct muster_doc *keys = muster_group_keys(l->s, muster_group_of(l->s, p));
        if (is_client[p] && muster_doc_get(muster_doc_get(keys, "env"), "KEY"))
            return false;
    }
    return muster_commands_use_keys(muster_field_value(section, "write"),
                                    muster_field_value(section, "read"));
}

static bool load_model(struct loader *l, const struct muster_doc *root,
                       struct muster_workload *load)
{
    constexpr uint32_t exactly_once = MUSTER_MODEL_NONE + 1;
    struct muster_model *model = &load->model;
    const struct muster_doc *section = muster_field_value(root, "workload");
    const struct muster_doc *name = muster_field_value(section, "model");
    const char *names[exactly_once + 2] = {[exactly_once] = MUSTER_EXACTLY_ONCE};
    uint32_t kind = name                                     ? MUSTER_MODEL_LUA
                    : uses_keys(l, section, load->is_client) ? MUSTER_MODEL_KV
                    : has_item_commands(section)             ? MUSTER_MODEL_SET
                                                             : MUSTER_MODEL_NONE;
    for (size_t i = 0; i <= MUSTER_MODEL_NONE; i++)
        names[i] = muster_models[i].name;
    if (!name && !has_item_commands(section) && !muster_field_value(section, "commands") &&
        !muster_field_value(section, "template")) {
        COMPLAIN(l, section->key_mark,
                 "'workload' needs 'model' or 'commands', or 'write' and 'read'");
        return false;
    }
    if (name && !names_file(name) && muster_doc_word(name, names, &kind, l->d) != 0)
        return false;
    load->lists_once = kind == exactly_once;
    model->kind = load->lists_once ? MUSTER_MODEL_SET : kind;
    const struct muster_doc *script =
        value_if(l, section, "script", name && strcmp(name->text, "lua") == 0, "'model: lua'");
    if (!name)
        return true;
    if (names_file(name)) {
        const struct muster_source *file = open_model(name, l->sources, &l->memory, l->d);
        model->script = file ? muster_source_tidy_text(file, &l->memory) : NULL;
        model->script_name = muster_path_name(name->text);
    } else if (script && script->text) {
        model->script = script->text;
        model->script_name = "workload.script";
    } else if (kind == MUSTER_MODEL_LUA) {
        COMPLAIN(l, name->mark, "write 'model: FILE.lua', or put the model's text into 'script'");
    }
    if (!model->script)
        return true;
    struct muster_memory scratch = {0};
    struct muster_lua_model lua;
    if (!muster_lua_model_open(&lua, model, muster_memory_take(&scratch, MUSTER_LUA_GENERATOR_SIZE),
                               MUSTER_LUA_GENERATOR_SIZE))
        COMPLAIN(l, name->mark, "%s", lua.error);
    else
        (void)value_if(l, section, "clients", lua.generates, "a 'generate' function in the model");
    muster_memory_free(&scratch);
    return true;
}

static void load_initial(struct loader *l, const struct muster_doc *node,
                         struct muster_model *model)
{
    char json[1024];
    if (!node || muster_doc_json(node, "initial values", json, sizeof json, l->d) != 0)
        return;
    struct muster_notation n = muster_notation_open(muster_text_bytes(json));
    if (muster_notation_value(&n))
        model->initial = muster_memory_copy(&l->memory, n.field[MUSTER_OP_VALUE],
                                            strlen(n.field[MUSTER_OP_VALUE]));
    else
        COMPLAIN(l, node->mark, "%s", n.error);
    muster_notation_close(&n);
}

static struct muster_selection load_nodes(struct loader *l, const struct muster_doc *node,
                                          bool is_selected[MUSTER_MEMBERS_MAX])
{
    struct muster_selection who;
    if (!load_selection(l, node, false, &who))
        return (struct muster_selection){0};
    for (uint32_t i = 0; i < who.count; i++) {
        const struct muster_selector *one = &who.at[i].selector;
        struct muster_group range = {.count = l->s->members};
        if (one->kind == MUSTER_SELECT_MEMBER)
            range = (struct muster_group){.first = one->index, .count = 1};
        else if (one->kind == MUSTER_SELECT_GROUP)
            range = l->s->groups[one->index];
        else if (one->kind != MUSTER_SELECT_ALL)
            COMPLAIN(l, node->mark, "clients are fixed: name nodes, groups or 'all', not a role");
        for (uint32_t k = 0; k < range.count; k++)
            is_selected[range.first + k] = true;
    }
    return who;
}

static void load_weights(struct loader *l, const struct muster_doc *mapping,
                         struct muster_workload *load)
{
    const uint32_t *usual = muster_models[load->model.kind].weight;
    const char *names[MUSTER_F_COUNT + 1] = {0};
    const uint32_t errors = l->d->errors;
    uint32_t count = 0, total = 0;
    if (!mapping) {
        if (usual)
            memcpy(load->weight, usual, sizeof load->weight);
        return;
    }
    if (muster_doc_expect(mapping, MUSTER_NODE_MAPPING, "weights such as {read: 2}", l->d) != 0)
        return;
    for (enum muster_function f = MUSTER_F_READ; f < MUSTER_F_COUNT; f++) {
        if (muster_model_function(load->model.kind, muster_function_names[f]) != f)
            continue;
        names[count++] = muster_function_names[f];
        take_count(l, mapping, muster_function_names[f], 0, MUSTER_PPM, &load->weight[f]);
        total += load->weight[f];
    }
    muster_doc_keys(mapping, names, l->d);
    if (total == 0 && l->d->errors == errors)
        COMPLAIN(l, mapping->mark, "at least one function needs a weight above 0");
    if (load->weight[MUSTER_F_CAS] > 0 && load->weight[MUSTER_F_APPEND] > 0)
        COMPLAIN(l, mapping->mark, "cas uses integers and append uses strings: choose one");
}

static void load_pause(struct loader *l, const struct muster_doc *mapping, muster_dur *least,
                       muster_dur *most)
{
    const struct muster_doc *every = muster_field_value(mapping, "every");
    if (every && load_times(l, every, TIME_MAX, least, most) && *most == 0)
        COMPLAIN(l, every->mark, "'every' must allow a pause, or time may never advance");
}

static const struct muster_doc *load_invariants(struct loader *l, const struct muster_doc *item)
{
    const struct muster_doc *list = muster_field_value(item, "invariants");
    if (!list || muster_doc_expect(list, MUSTER_NODE_SEQUENCE,
                                   "a list such as [" MUSTER_ALL_ASSERTIONS "] or [3]", l->d) != 0)
        return NULL;
    if (list->first && muster_is_request(muster_field_value(item, "run")))
        COMPLAIN(l, list->key_mark, "a request has no exit codes or tests; 'invariants' needs a "
                                    "program in 'run'");
    for (const struct muster_doc *one = list->first; one; one = one->next) {
        uint64_t code = 0;
        if (one->kind != MUSTER_NODE_SCALAR || !one->text[0]) {
            COMPLAIN(l, one->mark, "expected an exit code, the name of a test, or '%s'",
                     MUSTER_ALL_ASSERTIONS);
            return NULL;
        }
        (void)muster_text_parse_u64(muster_text_bytes(one->text), &code);
        if (muster_invariant_is_code(one) && (code == 0 || code > UINT8_MAX))
            COMPLAIN(l, one->mark, "the exit code of a failure is between 1 and %d", UINT8_MAX);
    }
    return list;
}

/* *c holds the defaults. */
static void load_command(struct loader *l, const struct muster_doc *item,
                         struct muster_workload_command *c)
{
    const struct muster_selector first = {MUSTER_SELECT_MEMBER, 0};
    c->entry.mark = item->mark;
    c->entry.text = render(l, item);
    if (!muster_fields_read(command_fields, item, "a mapping such as {on: n1, run: [./load]}", c,
                            l->d))
        return;
    const struct muster_doc *run = muster_field_value(item, "run");
    const struct muster_doc *on = muster_field_value(item, "on");
    c->entry.exec.words = run ? load_command_words(l, run) : NULL;
    if (muster_is_request(run))
        muster_request_check(run, l->d);
    load_pause(l, item, &c->pause_min, &c->pause_max);
    c->invariants = load_invariants(l, item);
    c->runs_on[0] = !on;
    c->entry.who = on ? load_nodes(l, on, c->runs_on) : selection_of(l, first);
}

static void load_commands(struct loader *l, const struct muster_doc *section,
                          struct muster_workload *load)
{
    const struct muster_doc *list =
        muster_field_part(muster_workload_fields, section, "commands", l->d);
    if (!list)
        return;
    if (list->children == 0 || list->children > MUSTER_WORKLOAD_COMMANDS_MAX) {
        COMPLAIN(l, list->key_mark, "'commands' needs 1 to %d items", MUSTER_WORKLOAD_COMMANDS_MAX);
        return;
    }
    struct muster_workload_command usual = {
        .entry = {.verb = MUSTER_DO_EXEC, .exec.may_fail = true},
        .concurrency =
            muster_field_value(section, "concurrency") ? load->concurrency : MUSTER_COMMAND_COPIES,
        .pause_min = MUSTER_COMMAND_PAUSE_MIN,
        .pause_max = MUSTER_COMMAND_PAUSE_MAX};
    usual.entry.exec.timeout = muster_field_value(section, "timeout") ? load->timeout : 0;
    load_pause(l, section, &usual.pause_min, &usual.pause_max);
    struct muster_workload_command *c = muster_memory_take(&l->memory, list->children * sizeof *c);
    uint32_t copies[MUSTER_MEMBERS_MAX] = {0};
    load->commands = c;
    load->command_count = list->children;
    for (const struct muster_doc *item = list->first; item; item = item->next, c++) {
        *c = usual;
        load_command(l, item, c);
        c->may_fail =
            allow_covers_command(l->s, ALLOW_REQUESTS_FAIL, c, (uint32_t)(c - load->commands));
        for (uint32_t p = 0; p < l->s->members; p++) {
            copies[p] += c->runs_on[p] ? c->concurrency : 0;
            if (c->runs_on[p] && copies[p] > MUSTER_WORKLOAD_COPIES_MAX)
                COMPLAIN(l, item->mark,
                         "%s would run more than %d commands at a time; lower 'concurrency', or "
                         "use more nodes",
                         l->s->names[p], MUSTER_WORKLOAD_COPIES_MAX);
        }
    }
}

static const struct muster_doc *load_command_line(struct loader *l, const struct muster_doc *node)
{
    if (muster_is_request(node)) {
        muster_request_check(node, l->d);
        return node;
    }
    if (!node || muster_doc_expect(node, MUSTER_NODE_SCALAR, "a shell command as text", l->d) != 0)
        return NULL;
    if (!node->text[strspn(node->text, " \t\n")])
        COMPLAIN(l, node->mark, "'%s' needs a command", node->key);
    const struct muster_request_line line = muster_request_line_parse(node->text, NULL, &l->memory);
    if (line.request || line.error)
        muster_complain(l->d, MUSTER_SEVERITY_NOTE, node->mark,
                        "this runs in a shell; a request is a mapping, such as `%s: {method: PUT, "
                        "url: http://app:8000/items, headers: {Name: value}, body: text}`",
                        node->key);
    return node;
}

static void load_item_commands(struct loader *l, const struct muster_doc *section,
                               struct muster_workload *load)
{
    const struct muster_doc *read = muster_field_value(section, "read");
    (void)value_if(l, section, "read", muster_field_value(section, "write"), "'write'");
    const bool has_keys = load->model.kind == MUSTER_MODEL_KV;
    (void)value_if(l, section, "write", has_keys || load->model.kind == MUSTER_MODEL_SET,
                   "the model set, " MUSTER_EXACTLY_ONCE ", queue or kv");
    (void)value_if(l, section, "read", !load->consumes || !service_mentions_variable(read, "ID"),
                   "no $ID for 'model: queue'");
    (void)value_if(l, section, "within", !has_keys, "a 'read' without $KEY, or 'model: set'");
    (void)value_if(l, section, "initial", false, "a client program instead of 'write'");
    (void)value_if(l, section, "read", !has_keys || !service_mentions_variable(read, "ID"),
                   "$KEY instead of $ID for 'model: kv'");
    (void)value_if(l, section, "write", muster_field_value(section, "clients"),
                   "'clients': the nodes that run it, such as an idle group");
    (void)value_if(l, section, "operations", false, "a client program instead of 'write'");
    load->write = load_command_line(l, value_if(l, section, "write", read, "'read'"));
    load->read = load_command_line(l, read);
}

static void load_programs(struct loader *l, const struct muster_doc *section,
                          struct muster_workload *load)
{
    static const char needs[] = "'process: command' with 'time: virtual'";
    const bool can_run = muster_host_of(l->s)->check_recovery;
    const struct muster_doc *name = value_if(l, section, "template", can_run, needs);
    if (name && muster_doc_expect(name, MUSTER_NODE_SCALAR, "a name such as main", l->d) == 0)
        load->test_template = name->text;
    if (value_if(l, section, "write", can_run, needs) ||
        value_if(l, section, "read", can_run, needs))
        load_item_commands(l, section, load);
    if (value_if(l, section, "commands", can_run, needs))
        load_commands(l, section, load);
    if (load->command_count == 0 || muster_field_value(section, "clients"))
        return;
    if (load->until == 0)
        load->until = l->s->duration;
    if (load->from >= load->until || load->until > l->s->duration)
        COMPLAIN(l, section->key_mark, "'from' must be before 'until', and that within 'duration'");
}

static const char *time_text(struct loader *l, muster_dur time)
{
    return muster_doc_of_duration(time, &l->memory)->text;
}

static void complain_of_settle(struct loader *l, const struct muster_doc *section,
                               const struct muster_workload *load)
{
    const bool has_until = muster_field_value(section, "until");
    COMPLAIN(l, section->key_mark,
             "no time for final reads: '%s' (%s) plus 'settle' (%s) must be less than 'duration' "
             "(%s)%s",
             has_until ? "until" : "from", time_text(l, has_until ? load->until : load->from),
             time_text(l, load->settle), time_text(l, l->s->duration),
             load->write ? "; to wait for late items, write 'within' instead of 'settle'" : "");
}

/* Copies of a shell command could get in each other's way, so by default only requests get a
 * second client. */
static bool needs_second_client(struct loader *l, const struct muster_doc *section,
                                const struct muster_workload *load)
{
    const struct muster_doc *stated =
        value_if(l, section, "overlap", muster_field_value(section, "write"), "'write'");
    bool overlaps = false;
    uint32_t nodes = 0;
    if (stated) /* a stated `concurrency` of 1 leaves nobody to share the turns with */
        return muster_doc_boolean(stated, &overlaps, l->d) == 0 && overlaps &&
               load->concurrency != 1;
    for (uint32_t p = 0; p < l->s->members; p++)
        nodes += load->is_client[p];
    return load->write && load->model.kind == MUSTER_MODEL_KV && nodes == 1 &&
           muster_is_request(load->write) && muster_is_request(load->read) &&
           !muster_field_value(section, "concurrency") && !muster_field_value(section, "every");
}

static void load_schedule(struct loader *l, const struct muster_doc *section,
                          struct muster_workload *load)
{
    const muster_dur duration = l->s->duration;
    load->pause_min = (load->write ? 200 : 10) * MUSTER_MILLISECOND; /* a process costs more */
    load->pause_max = (load->write ? 600 : 100) * MUSTER_MILLISECOND;
    load_pause(l, section, &load->pause_min, &load->pause_max);
    const struct muster_doc *when = muster_field_value(section, "when");
    const bool has_keys = load->write && load->model.kind == MUSTER_MODEL_KV;
    load->when = when       ? load_event(l, when)
                 : has_keys ? MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED
                            : 0;
    if (load->when != 0 && load->when < MUSTER_EVENT_NOTE)
        COMPLAIN(l, when->mark,
                 "'when' needs an event that a node reports, such as leader_elected or one of "
                 "`events`");
    /* Not a share of the duration: shrinking that would turn slow replication into lost items. */
    const bool has_items = muster_models[load->model.kind].has_items;
    if (load->settle == 0)
        load->settle = has_items ? MUSTER_SECOND : MUSTER_MILLISECOND;
    const muster_dur span =
        muster_time_since(muster_stretch_undo(load->stretch, duration), load->from + load->settle);
    /* A preparation takes an unknown part of the time, which must not shorten the load. */
    const muster_dur tail = l->s->steps ? muster_time_min(span / 5, PREPARED_TAIL) : span / 5;
    if (load->until == 0)
        load->until = muster_stretch_apply(load->stretch, load->from + 1 + span / 5 * 5 - tail);
    if (load->from >= load->until)
        COMPLAIN(l, section->key_mark, "'from' must be before 'until'");
    else if (load->until + load->settle >= duration)
        complain_of_settle(l, section, load);
}

void load_workload(struct loader *l, const struct muster_doc *root)
{
    static const char *const for_clients[] = {"operations", "keys", "settle", "when", "vary", NULL};
    static const char *const for_both[] = {"concurrency", "every", "timeout", "from",
                                           "until",       NULL};
    const struct muster_doc *section = muster_field_value(root, "workload");
    if (!section)
        return;
    struct muster_workload *load = muster_memory_take(&l->memory, sizeof *load);
    muster_fields_default(muster_workload_fields, load);
    if (!muster_fields_read(muster_workload_fields, section, "a mapping such as {model: register}",
                            load, l->d))
        return;
    if (muster_field_value(section, "clients"))
        (void)load_nodes(l, muster_field_value(section, "clients"), load->is_client);
    if (!load_model(l, root, load))
        return;
    load->consumes = load->model.kind == MUSTER_MODEL_QUEUE && has_item_commands(section);
    if (load->consumes) { /* the history has one read, with all that `read` has delivered */
        load->model.kind = MUSTER_MODEL_SET;
        load->within = load->within ? load->within : MUSTER_REDELIVERY_WAIT;
    }
    const enum muster_model_kind kind = load->model.kind;
    const struct muster_model_row *row = &muster_models[kind];
    l->s->workload = load;
    load->stretch = muster_stretch_of(root);
    load->until = muster_stretch_apply(load->stretch, load->until);
    load->has_model = muster_field_value(section, "model") || has_item_commands(section);
    load->mark = section->key_mark;
    if (load->keys == 0)
        load->keys = row->keys > 0 ? row->keys : 1;
    (void)value_if(l, section, "isolation", muster_model_has_rule(kind, MUSTER_RULE_ISOLATION),
                   "'model: transactions'");
    load_initial(l, value_if(l, section, "initial", row->has_values, "the model register or kv"),
                 &load->model);
    const struct muster_doc *clients =
        value_if(l, section, "clients", row->generate, "a model other than 'none'");
    for (const char *const *key = for_clients; *key; key++)
        (void)value_if(l, section, *key, clients, "'clients'");
    for (const char *const *key = for_both; *key; key++)
        (void)value_if(l, section, *key, clients || muster_field_value(section, "commands"),
                       "'clients' or 'commands'");
    (void)value_if(l, section, "within", muster_field_value(section, "read"), "'read'");
    load_programs(l, section, load);
    load->halves_turns = needs_second_client(l, section, load);
    if (load->concurrency == 0)
        load->concurrency = load->halves_turns ? 2 : 1;
    if (!clients)
        return;
    (void)value_if(l, section, "keys", row->keys > 0, "'model: kv' or 'model: transactions'");
    load_weights(l,
                 value_if(l, section, "operations", row->weight,
                          "the model register, kv, set or queue"),
                 load);
    if (load->write)
        load->weight[MUSTER_F_CAS] = 0;
    load_schedule(l, section, load);
}

const struct muster_doc *inline_model(const struct muster_doc *root, struct muster_sources *sources,
                                      struct muster_memory *m, struct muster_diagnostics *d)
{
    const struct muster_doc *section = muster_field_value(root, "workload"),
                            *model = muster_field_value(section, "model");
    const struct muster_source *file = names_file(model) ? open_model(model, sources, m, d) : NULL;
    if (!file)
        return root;
    const struct muster_doc_edit name = {model, muster_doc_scalar("lua", false, m)};
    struct muster_doc *with = (struct muster_doc *)(uintptr_t)muster_doc_copy(section, &name, 1, m);
    muster_doc_append(with, "script",
                      muster_doc_scalar(muster_source_tidy_text(file, m), true, m), m);
    const struct muster_doc_edit whole = {section, with};
    return muster_doc_copy(root, &whole, 1, m);
}
