/* SPDX-License-Identifier: Apache-2.0 */
/* The answers of the API as people read them. */
#include "tools/musterctl/cluster_view.h"

#include "core/base/text.h"
#include "tools/musterctl/terminal_text.h"

static bool is_true(const json_t *object, const char *key)
{
    return json_is_true(json_object_get(object, key));
}

static bool has(const json_t *object, const char *key)
{
    const json_t *value = json_object_get(object, key);
    return value && !json_is_null(value);
}

static void show_heading(const json_t *answer)
{
    if (has(answer, "leader"))
        ctl_say("cluster %s, as %s sees it: %s leads in epoch %s", ctl_text(answer, "cluster"),
                ctl_text(answer, "member"), ctl_text(answer, "leader"),
                ctl_count(answer, "epoch").text);
    else
        ctl_say("cluster %s, as %s sees it: no leader", ctl_text(answer, "cluster"),
                ctl_text(answer, "member"));
}

/* "running 12s". status: of a member; may be null. */
static struct ctl_word program_word(const json_t *status)
{
    struct ctl_word w = {""};
    struct muster_text t = muster_text_in(w.text, sizeof w.text);
    const json_t *program = json_object_get(status, "program");
    muster_text_add(&t, ctl_text(program, "state"));
    if (has(program, "running_seconds")) {
        muster_text_add(&t, " ");
        muster_text_add(&t, ctl_duration(program, "running_seconds").text);
    }
    return w;
}

/* Print one line on the cluster's recovery, from an answer of /status. */
static void show_recovery(const char *heading, const json_t *status)
{
    char room[2048];
    struct muster_text t = muster_text_in(room, sizeof room);
    const json_t *r = json_object_get(status, "recovery"), *running = json_object_get(r, "running");
    static const char *const keys[] = {"phase", "mode", "storm"};
    muster_text_add(&t, is_true(r, "paused") ? "PAUSED" : "on");
    muster_text_add(&t, is_true(r, "dry_run") ? ", DRY RUN" : "");
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        const char *value = ctl_text(r, keys[i]);
        if (!has(r, keys[i]) || strcmp(value, "none") == 0 || strcmp(value, "UNKNOWN") == 0)
            continue;
        muster_text_add(&t, ", ");
        muster_text_add(&t, keys[i]);
        muster_text_add(&t, " ");
        muster_text_add(&t, value);
        const json_t *besides = i == 0 ? json_object_get(r, "besides") : NULL;
        for (size_t k = 0; json_is_string(json_array_get(besides, k)); k++) {
            muster_text_add(&t, " and ");
            muster_text_add(&t, json_string_value(json_array_get(besides, k)));
        }
    }
    for (size_t i = 0; i < json_array_size(running); i++) {
        const char *action = json_string_value(json_array_get(running, i));
        muster_text_add(&t, i == 0 ? "; running " : ", ");
        muster_text_add(&t, action ? action : "-");
    }
    ctl_say("%s%s", heading, room);
}

/* Heartbeats show a member as live for a while after it has died. */
static void show_unreachable(const struct ctl_survey *s)
{
    json_t *unreachable = ctl_survey_unreachable(s);
    for (size_t i = 0; i < json_array_size(unreachable); i++) {
        const json_t *one = json_array_get(unreachable, i);
        ctl_say("could not reach %s: %s", ctl_text(one, "address"), ctl_text(one, "reason"));
    }
    json_decref(unreachable);
}

void ctl_show_members(const struct ctl_survey *s, const json_t *answer)
{
    struct ctl_table table = {0};
    const json_t *members = json_object_get(answer, "members");
    show_heading(answer);
    ctl_table_add(&table, "MEMBER", "ROLE", "STATE", "VOTER", "HEALTH", "SILENT", "PHASE",
                  "PROGRAM");
    for (size_t i = 0; i < json_array_size(members); i++) {
        const json_t *m = json_array_get(members, i);
        const json_t *own = ctl_survey_status_of(s, ctl_text(m, "name"));
        ctl_table_add(&table, ctl_text(m, "name"), ctl_text(m, "role"), ctl_text(m, "state"),
                      is_true(m, "voter") ? "yes" : "no",
                      ctl_text(json_object_get(m, "health"), "class"),
                      ctl_duration(m, "silent_seconds").text,
                      ctl_text(own ? json_object_get(own, "recovery") : m, "phase"),
                      program_word(own).text);
    }
    ctl_table_print(&table);
    show_recovery("recovery: ", ctl_survey_status_of(s, ctl_text(answer, "member")));
    show_unreachable(s);
}

/* "n2: restarts 3, drained true". Times are the only fractions, and are ages. */
static void show_policy_fields(const char *owner, json_t *fields, const char *for_null)
{
    char room[4096];
    struct muster_text t = muster_text_in(room, sizeof room);
    const char *key;
    json_t *value;
    json_object_foreach (fields, key, value) {
        const double age = json_real_value(value);
        char seconds[48];
        snprintf(seconds, sizeof seconds, age < 0 ? "in %.0fs" : "%.0fs ago", age < 0 ? -age : age);
        muster_text_add(&t, t.length > 0 ? ", " : "");
        muster_text_add(&t, key);
        muster_text_add(&t, " ");
        if (json_is_integer(value))
            muster_text_add_u64(&t, (uint64_t)json_integer_value(value));
        else
            muster_text_add(&t, json_is_string(value) ? json_string_value(value)
                                : json_is_real(value) ? seconds
                                : json_is_null(value) ? for_null
                                : json_is_true(value) ? "true"
                                                      : "false");
    }
    if (t.length > 0)
        ctl_say("          %s: %s", owner, room);
}

static void show_policy(const json_t *policy)
{
    const json_t *state = json_object_get(policy, "state");
    const json_t *differing = json_object_get(policy, "differs_at");
    const char *name;
    json_t *fields;
    ctl_say("policy    %s version %s, %s dropped decisions%s", ctl_text(policy, "name"),
            ctl_count(policy, "version").text, ctl_count(policy, "faults").text,
            is_true(state, "lost") ? ", STATE LOST" : "");
    for (size_t i = 0; (name = json_string_value(json_array_get(differing, i))); i++)
        ctl_say("          DIFFERS at %s", name);
    show_policy_fields("cluster", json_object_get(state, "cluster"), "never");
    json_object_foreach (json_object_get(state, "members"), name, fields)
        show_policy_fields(name, fields, "never");
    json_object_foreach (json_object_get(policy, "numbers"), name, fields)
        show_policy_fields(name, fields, "unknown");
}

void ctl_show_status(const struct ctl_survey *s, const json_t *answer)
{
    (void)s;
    ctl_say("member    %s, %s of cluster %s", ctl_text(answer, "member"), ctl_text(answer, "role"),
            ctl_text(answer, "cluster"));
    if (has(answer, "leader"))
        ctl_say("leader    %s, in epoch %s, for %s", ctl_text(answer, "leader"),
                ctl_count(answer, "epoch").text, ctl_duration(answer, "leader_seconds").text);
    else
        ctl_say("leader    none");
    if (has(answer, "lease_seconds"))
        ctl_say("lease     %s left", ctl_duration(answer, "lease_seconds").text);
    if (is_true(answer, "ready"))
        ctl_say("ready     yes");
    else
        ctl_say("ready     no: %s", ctl_text(answer, "not_ready"));
    if (has(answer, "warning"))
        ctl_say("warning   %s", ctl_text(answer, "warning"));
    ctl_say("voters    %s of %s live", ctl_count(answer, "voters_live").text,
            ctl_count(answer, "voters").text);
    if (has(answer, "voters_spare"))
        ctl_say("          %s more can fail%s", ctl_count(answer, "voters_spare").text,
                is_true(answer, "witness") ? "; this member is a witness" : "");
    ctl_say("Redis     %s", ctl_text(answer, "store"));
    if (has(answer, "health"))
        ctl_say("health    %s", ctl_text(json_object_get(answer, "health"), "class"));
    if (has(answer, "program"))
        ctl_say("program   %s; %s failures in a row", program_word(answer).text,
                ctl_count(json_object_get(answer, "program"), "failures").text);
    show_recovery("recovery  ", answer);
    if (has(answer, "policy"))
        show_policy(json_object_get(answer, "policy"));
    ctl_say("daemon    version %s, up for %s, log level %s", ctl_text(answer, "version"),
            ctl_duration(answer, "uptime_seconds").text, ctl_text(answer, "log_level"));
}

void ctl_show_why_not(const struct ctl_survey *s, const json_t *answer)
{
    struct ctl_table table = {0};
    const json_t *actions = json_object_get(answer, "actions");
    (void)s;
    show_heading(answer);
    if (has(answer, "not_leading"))
        ctl_say("%s does not lead: %s", ctl_text(answer, "member"),
                ctl_text(answer, "not_leading"));
    ctl_table_add(&table, "ACTION", "SCOPE", "NOW", "FOR", "CLEARED BY");
    for (size_t i = 0; i < json_array_size(actions); i++) {
        const json_t *a = json_array_get(actions, i);
        ctl_table_add(&table, ctl_text(a, "name"), ctl_text(a, "scope"),
                      is_true(a, "running")  ? "running"
                      : has(a, "blocked_by") ? ctl_text(a, "blocked_by")
                                             : "may start",
                      ctl_duration(a, "clears_in_seconds").text, ctl_text(a, "cleared_by"));
    }
    ctl_table_print(&table);
}

void ctl_show_consensus(const struct ctl_survey *s, const json_t *answer)
{
    struct ctl_table table = {0};
    const json_t *votes = json_object_get(answer, "votes");
    (void)s;
    show_heading(answer);
    ctl_say("%s: circuit %s, mode %s; %s votes, %s needed", ctl_text(answer, "outcome"),
            ctl_text(answer, "circuit"), ctl_text(answer, "mode"), ctl_count(answer, "voting").text,
            ctl_count(answer, "needed").text);
    ctl_table_add(&table, "VOTER", "COUNTS", "CIRCUIT", "MODE");
    for (size_t i = 0; i < json_array_size(votes); i++) {
        const json_t *v = json_array_get(votes, i);
        ctl_table_add(&table, ctl_text(v, "name"), is_true(v, "counts") ? "yes" : "no",
                      ctl_text(v, "circuit"), ctl_text(v, "mode"));
    }
    ctl_table_print(&table);
}

/* The newest row comes last, where the eye is. */
void ctl_show_history(const struct ctl_survey *s, const json_t *answer)
{
    struct ctl_table table = {0};
    const json_t *rows = json_object_get(answer, "history");
    const json_t *members = json_object_get(answer, "members");
    char room[MUSTER_MEMBERS_MAX * (MUSTER_NODE_NAME_MAX + 2)];
    struct muster_text names = muster_text_in(room, sizeof room);
    for (size_t i = 0; i < json_array_size(members); i++) {
        muster_text_add(&names, i > 0 ? ", " : "");
        muster_text_add(&names, json_string_value(json_array_get(members, i)));
    }
    ctl_say("history of %s%s", room, json_array_size(rows) ? "" : ": no rows");
    ctl_table_add(&table, "TIME", "MEMBER", "KIND", "ACTION", "FOR", "RESULT", "EPOCH", "TOOK",
                  "REASON");
    for (size_t i = json_array_size(rows); i-- > 0;) {
        const json_t *row = json_array_get(rows, i);
        ctl_table_add(&table, ctl_text(row, "time"),
                      json_array_size(members) > 1 ? ctl_text(row, "member") : "-",
                      ctl_text(row, "kind"), ctl_text(row, "action"), ctl_text(row, "subject"),
                      ctl_text(row, "result"), ctl_count(row, "epoch").text,
                      ctl_duration(row, "seconds").text, ctl_text(row, "reason"));
    }
    if (json_array_size(rows) > 0)
        ctl_table_print(&table);
    else
        json_decref(table.rows);
    if (!s->arguments->options[OPTION_MEMBER])
        show_unreachable(s);
}
