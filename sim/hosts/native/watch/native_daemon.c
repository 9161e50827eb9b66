/* SPDX-License-Identifier: Apache-2.0 */
/* See native_daemon.h. */
#include "sim/hosts/native/watch/native_daemon.h"

#include "sim/hosts/native/watch/native_deployment.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/os/external_tool.h"
#include "sim/world/observe/goals.h"
#include "sim/world/observe/observed.h"
#include "trace/line.h"

#include <jansson.h>
#include <string.h>

#define NOTE(id)   (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)
#define LINE_START "{\"time\":"
#define QUIET_TIME (10 * MUSTER_SECOND) /* after its last action, a policy has stopped acting */
#define CANCEL_TIME MUSTER_SECOND       /* that a member gives a cancelled task */

#define NEVER_RAN  "the action '%.*s' never ran"
#define PROBE_GOAL "a health probe succeeds"

/* Of one incarnation. */
struct native_daemon {
    bool is_healthy;
    bool declares_work; /* its policy has `unfinished` */
    char work[256];     /* that is unfinished; empty: none */
    char action[64];    /* the last one that it has started */
    muster_time acted;  /* when it did */
    char failure[128];  /* a clause about the last action that has ended; empty: it has succeeded */
};

static bool is_daemon(const struct native_node *n)
{
    return muster_doc_get(n->config->keys, "daemon");
}

void native_deployment_open(struct native_run *run)
{
    const struct muster_scenario *s = run->scenario;
    if (muster_is_deployment(s))
        run->deployment = muster_memory_take(&run->memory, sizeof *run->deployment);
    for (uint32_t p = 0; run->deployment && p < s->members; p++)
        if (muster_has_daemon(s, p))
            run->deployment->machine[muster_machine_of(s, p)].daemon = &run->node[p];
}

bool native_machine_is_healthy(const struct native_machine *m)
{
    return m->daemon->now.daemon && m->daemon->now.daemon->is_healthy;
}

static const char *text_of(const json_t *line, const char *key)
{
    const char *text = json_string_value(json_object_get(line, key));
    return text ? text : "";
}

/* The log has some numbers in hexadecimal. */
static uint64_t number_of(const json_t *line, const char *key)
{
    const json_t *value = json_object_get(line, key);
    return json_is_integer(value) ? (uint64_t)json_integer_value(value)
                                  : strtoull(text_of(line, key), NULL, 0);
}

/* A member is named after its machine. */
static uint64_t subject_of(const struct native_node *n, const json_t *line)
{
    const struct muster_scenario *s = n->run->scenario;
    const struct muster_open_action *open = muster_world_observed(n->run->world, n->index)->open;
    for (uint32_t p = 0; p < s->members; p++)
        if (strcmp(s->names[p], text_of(line, "subject")) == 0)
            return p;
    for (uint32_t i = 0; json_object_get(line, "intent") && i < MUSTER_RUNS_MAX; i++)
        if (open[i].intent == number_of(line, "intent"))
            return open[i].subject;
    return MUSTER_ANY;
}

static uint64_t result_of(const json_t *line)
{
    for (uint32_t i = 0; i < MUSTER_RESULT_COUNT; i++)
        if (strcmp(muster_result_text(i), text_of(line, "result")) == 0)
            return i;
    return MUSTER_RESULT_UNKNOWN;
}

/* Only the daemon knows the index of an action, so the record has its name as a label. */
static void record_action(struct native_node *n, uint16_t kind, const json_t *line)
{
    const struct muster_scenario *s = n->run->scenario;
    const uint64_t subject = subject_of(n, line), result = result_of(line);
    const uint64_t intent = number_of(line, "intent"), epoch = number_of(line, "epoch");
    const struct muster_action_label label = {text_of(line, "action"),
                                              subject < s->members ? s->names[subject] : ""};
    struct muster_record r = {.kind = kind, .action = &label, .arg = {intent, epoch, 0, subject}};
    if (kind == NOTE(ACTION_ENDED))
        memcpy(r.arg, (uint64_t[]){intent, epoch, result, 0}, 4 * sizeof *r.arg);
    else if (kind == NOTE(ACTION_SKIPPED))
        memcpy(r.arg, (uint64_t[]){result, 0, 0, subject}, 4 * sizeof *r.arg);
    r.data = muster_text_bytes(text_of(line, "text"));
    (void)native_record(n, r);
}

/* The log has a word in place of each number that has one. */
static void record_note(struct native_node *n, uint16_t kind, const json_t *line)
{
    struct muster_record r = {.kind = kind, .data = muster_text_bytes(text_of(line, "text"))};
    for (uint32_t i = 0; i < 4; i++) {
        char key[32];
        muster_line_argument(muster_event_type(kind), i, key, sizeof key);
        r.arg[i] = number_of(line, key);
        for (uint64_t value = 0; value < MUSTER_RESULT_COUNT; value++) {
            const char *word = muster_word_of(&r, key, value, &(struct muster_words){0});
            if (word && strcmp(word, text_of(line, key)) == 0) {
                r.arg[i] = value;
                break;
            }
        }
    }
    (void)native_record(n, r);
}

static void take_action(struct native_node *n, uint16_t kind, const json_t *line)
{
    struct native_daemon *x = n->now.daemon;
    struct native_deployment *all = n->run->deployment;
    struct muster_world *w = n->run->world;
    const char *action = text_of(line, "action");
    const struct native_action_line facts = {kind, action, number_of(line, "intent"),
                                             (uint32_t)subject_of(n, line),
                                             (enum muster_result)result_of(line)};
    record_action(n, kind, line);
    native_actions_take(n, &facts);
    if (facts.result == MUSTER_RESULT_SKIPPED_COOLDOWN)
        repair_note_cooldown(w, strtoull(text_of(line, "until_in"), NULL, 10) * MUSTER_SECOND);
    if (kind == NOTE(ACTION_ENDED) && strcmp(all->action, action) == 0)
        all->action_ended = native_now();
    if (kind == NOTE(ACTION_STARTED)) {
        (void)snprintf(all->action, sizeof all->action, "%s", action);
        all->action_ended = MUSTER_NEVER;
        (void)snprintf(x->action, sizeof x->action, "%s", action);
        x->acted = native_now();
        muster_remark(w, true, NEVER_RAN, (int)strlen(action), action);
    } else if (kind == NOTE(ACTION_ENDED) && result_of(line) == MUSTER_RESULT_SUCCESS) {
        x->failure[0] = 0;
    } else if (kind == NOTE(ACTION_ENDED)) {
        (void)snprintf(x->failure, sizeof x->failure, "; '%s' has ended as %s", action,
                       text_of(line, "result"));
    }
}

static void take_config(struct native_run *run, const char *event, const json_t *line)
{
    struct native_deployment *x = run->deployment;
    const char *text = text_of(line, "text");
    if (strcmp(event, "actions_loaded") == 0) {
        x->has_actions = true;
        repair_note_actions(run->world, text);
        for (const char *at = text; *(at += strspn(at, " ")); at += strcspn(at, " "))
            muster_remark(run->world, false, NEVER_RAN, (int)strcspn(at, " "), at);
    } else if (strcmp(event, "health_action") == 0) {
        x->has_actions = x->has_health_action = true;
        x->repairs_subject = strcmp(text_of(line, "runs_on"), "subject") == 0;
        x->has_probe = strcmp(text_of(line, "source"), "probe") == 0;
    }
}

/* The text names the attempt, and then has "RESULT, exit code N: OUTPUT" or why it did not start.
 * The end of a long output says most. */
static void take_failure(struct native_deployment *x, const char *text)
{
    const char *detail = strstr(text, ": ") ? strstr(text, ": ") + strlen(": ") : text;
    const char *comma = detail + strcspn(detail, ", ");
    detail = comma[0] == ',' && comma[1] ? comma + strlen(", ") : detail;
    const size_t size = strlen(detail), room = sizeof x->output - sizeof "…";
    const char *tail = size > room ? detail + size - room : detail;
    while ((*tail & 0xc0) == 0x80)
        tail++;
    (void)snprintf(x->output, sizeof x->output, "%s%s", tail > detail ? "…" : "", tail);
    x->uses_systemctl |= strstr(text, "systemctl") != NULL;
}

/* The text begins with the action's name. A task cannot end in time if its node is paused. */
static void take_abandoned(struct native_node *n, const char *text)
{
    struct native_run *run = n->run;
    const uint32_t machine = muster_machine_of(run->scenario, n->index);
    struct native_machine *m = &run->deployment->machine[machine];
    if (!m->daemon || (n->now.resumed_at > 0 && native_now() < n->now.resumed_at + CANCEL_TIME))
        return;
    const char *name = muster_tool_format(&run->memory, "%.*s", (int)strcspn(text, " "), text);
    for (const struct abandoned_action *a = m->abandoned; a; a = a->next)
        if (strcmp(a->name, name) == 0)
            return;
    struct abandoned_action *a = muster_memory_take(&run->memory, sizeof *a);
    *a = (struct abandoned_action){m->abandoned, name, native_now()};
    m->abandoned = a;
}

/* Whether a fault may have held a thread up since that time, or made it seem so. A single stall
 * can begin long after its entry. */
static bool may_be_held_up(const struct native_run *run, muster_time from)
{
    const struct muster_scenario *s = run->scenario;
    const bool is_calm =
        muster_world_calm_since(run->world) <= from && run->deployment->faults_changed <= from;
    for (const struct muster_entry *e = s->timeline; e < s->timeline + s->entry_count; e++)
        if (e->verb == MUSTER_DO_STALL ||
            (!is_calm && (e->verb == MUSTER_DO_PAUSE || e->verb == MUSTER_DO_SLOW ||
                          e->verb == MUSTER_DO_DISK || e->verb == MUSTER_DO_CLOCK)))
            return true;
    return false;
}

/* The text's only number is the time in ms. A fault of the network is no excuse: an application
 * that waits for an answer on the member's thread has this very bug. */
static void take_blocked(struct native_node *n, const char *text)
{
    struct native_run *run = n->run;
    struct native_deployment *all = run->deployment;
    struct native_machine *m = &all->machine[muster_machine_of(run->scenario, n->index)];
    const muster_dur length =
        strtoull(text + strcspn(text, "0123456789"), NULL, 10) * MUSTER_MILLISECOND;
    const muster_time from = muster_time_since(native_now(), length);
    if (!m->daemon || m->blocked || may_be_held_up(run, from))
        return;
    struct blocked_member *b = muster_memory_take(&run->memory, sizeof *b);
    *b = (struct blocked_member){
        from, length,
        muster_tool_format(&run->memory, "%s", all->action_ended > from ? all->action : "")};
    m->blocked = b;
}

static void take_line(struct native_node *n, const json_t *line)
{
    struct native_daemon *x = n->now.daemon;
    const char *event = text_of(line, "event"), *text = text_of(line, "text");
    const uint16_t kind = muster_event_by_name(event);
    if (kind >= MUSTER_EVENT_NOTE && muster_event_has_action(kind)) {
        take_action(n, kind, line);
    } else if (muster_daemon_reports(kind)) {
        record_note(n, kind, line);
    } else if (strcmp(event, "health") == 0) {
        x->is_healthy = strcmp(text_of(line, "class"), "healthy") == 0;
        if (x->is_healthy)
            muster_goal(n->run->world, PROBE_GOAL, true);
        native_actions_review(n->run, false);
    } else if (strcmp(event, "probe_failed") == 0) {
        muster_goal(n->run->world, PROBE_GOAL, false);
    } else if (kind == NOTE(PROGRAM_STARTED) || kind == NOTE(PROGRAM_ENDED) ||
               kind == NOTE(PROGRAM_FAILED)) {
        native_singleton_take(n, kind, number_of(line, "code"));
    } else if (strcmp(event, "action_abandoned") == 0) {
        take_abandoned(n, text);
    } else if (strcmp(event, "member_blocked") == 0) {
        take_blocked(n, text);
    } else if (strcmp(event, "policy_work") == 0) {
        x->declares_work = true;
        (void)snprintf(x->work, sizeof x->work, "%s", text);
    } else if (strcmp(event, "action_not_done") == 0 || strcmp(event, "action_not_started") == 0) {
        take_failure(n->run->deployment, text);
    } else {
        take_config(n->run, event, line);
    }
}

void native_daemon_read(struct native_node *n, const char *line)
{
    if (strncmp(line, LINE_START, strlen(LINE_START)) != 0 || !n->run->deployment ||
        !is_daemon(n))
        return;
    json_t *parsed = native_parse_json(line, NULL);
    if (!n->now.daemon) {
        n->now.daemon = muster_memory_take(&n->run->memory, sizeof *n->now.daemon);
        n->now.daemon->is_healthy = true; /* if it has no probe */
    }
    if (parsed)
        take_line(n, parsed);
    json_decref(parsed);
}

static bool has_leader(const struct native_run *run)
{
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (is_daemon(&run->node[p]) && run->leaders.node[p].leads)
            return true;
    return false;
}

/* Whether a daemon is down, or reports that its service is not healthy. */
static bool has_unhealthy_member(const struct native_run *run)
{
    for (const struct native_node *p = run->node; p < run->node + run->scenario->members; p++)
        if (is_daemon(p) && !(p->now.daemon && p->now.daemon->is_healthy))
            return true;
    return false;
}

bool native_daemons_are_recovering(const struct native_run *run)
{
    const struct muster_world *w = run->world;
    bool has_work = has_unhealthy_member(run), has_daemon = false;
    for (const struct native_node *p = run->node; p < run->node + run->scenario->members; p++) {
        has_daemon |= is_daemon(p);
        has_work |= run->leaders.node[p->index].leads && p->now.daemon && p->now.daemon->work[0];
    }
    return has_daemon && (has_work || !has_leader(run)) && recovery_wait_is_pending(w);
}

void native_daemon_check_recovery(const struct native_node *n, struct recovery_status *status)
{
    const struct native_run *run = n->run;
    const struct native_daemon *x = n->now.daemon;
    if (!x)
        return;
    if (!has_leader(run))
        recovery_report(status, RECOVERY_STUCK, EVIDENCE(NO_PROGRESS, .detail = "no_leader"),
                        "no daemon leads");
    if (!run->leaders.node[n->index].leads || !x->declares_work)
        return;
    const bool unhealthy = has_unhealthy_member(run);
    const bool is_acting = x->acted > 0 && native_now() < x->acted + QUIET_TIME;
    if (unhealthy && x->work[0]) /* it may rightly wait for that member, or for an operator */
        muster_remark(run->world, false, "the policy's unfinished work was not judged in runs that "
                                         "left a member unhealthy");
    else if (x->work[0])
        recovery_report(status, RECOVERY_STUCK,
                        EVIDENCE(NO_PROGRESS, .detail = "policy_work", .subject = x->work),
                        "the policy has not finished its work: %s%s", x->work, x->failure);
    else if (is_acting && !unhealthy)
        recovery_report(status, RECOVERY_STUCK,
                        EVIDENCE(NO_PROGRESS, .detail = "policy_acts", .subject = x->action),
                        "the policy still starts '%s'%s", x->action, x->failure);
}
