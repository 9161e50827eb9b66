/* SPDX-License-Identifier: Apache-2.0 */
/* Every kind of record as a sentence. */
#include "config/yaml/inert_text.h"
#include "core/base/text.h"
#include "core/coordinator/votes.h"
#include "core/flat.h"
#include "core/health/health.h"
#include "core/health/witness_health.h"
#include "reports/printable.h"
#include "reports/story/suspect_files.h"
#include "reports/story/teller.h"
#include "sim/hosts/command/command_process.h"
#include "sim/match/call_stack.h"
#include "trace/message_type.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define FRAMES_SHOWN 3
#define STACK_SHOWN 160
#define DATA_SHOWN  90  /* bytes of a record's text that are shown */
#define CAUSE_SHOWN 400 /* the same for {cause}, an explanation that ends with its result */
#define VALUE_SHOWN 32  /* bytes of one value of a command or a reply */

/* In a sentence {p} is the process, {data} the record's text, {message} a datagram, {call} a client
 * operation, and any other name in braces is that integer of the record, as a word if it has
 * one. */
struct sentence {
    enum muster_weight weight;
    const char *text;
};

#define NOTE(id)  [MUSTER_EVENT_NOTE + MUSTER_NOTE_##id]
#define WORLD(id) [MUSTER_EVENT_##id]
#define IN(id)    [MUSTER_EVENT_INPUT + MUSTER_IN_##id]
#define OUT(id)   [MUSTER_EVENT_EFFECT + MUSTER_OUT_##id]

static const struct sentence sentences[MUSTER_EVENT_NOTE + MUSTER_NOTE_COUNT] = {
    IN(START) = {MUSTER_DETAIL, "{p} starts"},
    IN(TIMER) = {MUSTER_TRAFFIC, "a timer of {p} fires"},
    IN(MESSAGE) = {MUSTER_TRAFFIC, "{p} receives from {from}: {message}"},
    IN(DISK) = {MUSTER_TRAFFIC, "the disk has answered {p}"},
    IN(ACTION) = {MUSTER_TRAFFIC, "{p} learns how its action ended: {result}"},
    IN(COMMAND) = {MUSTER_DETAIL, "{p} receives a command: {data}"},
    OUT(SEND) = {MUSTER_TRAFFIC, "{p} sends to {to}: {message}"},
    OUT(DISK) = {MUSTER_TRAFFIC, "{p} {operation} its disk"},
    OUT(ACTION) = {MUSTER_TRAFFIC, "{p} hands an action to the executor"},
    OUT(CANCEL) = {MUSTER_DETAIL, "{p} cancels a running action"},
    OUT(EXTEND) = {MUSTER_TRAFFIC, "{p} lets its cluster actions run longer"},

    WORLD(STATE) = {MUSTER_DETAIL, "the recording of {p} begins"},
    WORLD(CRASH) = {MUSTER_HEADLINE, "{p} crashes"},
    WORLD(RESTART) = {MUSTER_DETAIL, "{p} is started again"},
    WORLD(PAUSE) = {MUSTER_HEADLINE, "{p} is paused"},
    WORLD(RESUME) = {MUSTER_NOTABLE, "{p} continues"},
    WORLD(SLOW) = {MUSTER_NOTABLE, "{p} becomes slower or faster"},
    WORLD(CLOCK) = {MUSTER_NOTABLE, "a clock of {p} changes"},
    WORLD(PARTITION) = {MUSTER_TRAFFIC, "{from} does not reach {to}"},
    WORLD(HEAL) = {MUSTER_TRAFFIC, "{from} reaches {to} again"},
    WORLD(LINK) = {MUSTER_DETAIL, "a link behaves differently"},
    WORLD(RESET) = {MUSTER_DETAIL, "{p} loses its connection to {endpoint}"},
    WORLD(LOST) = {MUSTER_TRAFFIC, "a message of {p} to {to} is lost: {message}"},
    WORLD(DUPLICATED) = {MUSTER_TRAFFIC, "a message of {p} to {to} arrives twice: {message}"},
    WORLD(DISK_FAULT) = {MUSTER_NOTABLE, "the disk of {p} {what}"},
    WORLD(DURABLE) = {MUSTER_TRAFFIC, "the disk of {p} keeps it"},
    WORLD(HEALTH_SET) = {MUSTER_DETAIL, "the health of {p} changes"},
    WORLD(TARGET_STARTED) = {MUSTER_NOTABLE, "the target begins the action of {p}"},
    WORLD(TARGET_ENDED) = {MUSTER_DETAIL, "the target has ended the action of {p}: {result}"},
    WORLD(TARGET_REFUSED) = {MUSTER_HEADLINE, "the target refuses {p}: it knows a newer leader"},
    WORLD(TARGET_REPEATED) = {MUSTER_DETAIL, "the target knows this action of {p}: nothing to do"},
    WORLD(TARGET_BUSY) = {MUSTER_NOTABLE, "{p} waits for the target, which still runs an action"},
    WORLD(EXECUTOR_DROPPED) = {MUSTER_NOTABLE, "the executor drops an action of {p}: too late"},
    WORLD(EXECUTOR_STARTED) = {MUSTER_TRAFFIC, "the executor sends the action of {p}"},
    WORLD(DISK_DONE) = {MUSTER_TRAFFIC, "the disk of {p} has ended an operation"},
    WORLD(CODE_CRASHED) = {MUSTER_HEADLINE, "the code of {p} crashes by itself"},
    WORLD(TARGET_SEALED) = {MUSTER_DETAIL, "a target learns that {p} leads"},
    WORLD(REPLICA_LEFT) = {MUSTER_NOTABLE, "{p} leaves a replica, to find the primary"},
    WORLD(RECONNECT_PAUSE) = {MUSTER_DETAIL, "{p} waits before it connects to the store again"},
    WORLD(PROPERTY_PRINT) = {MUSTER_NOTABLE, "{data}"},
    WORLD(KEY_EXPIRED) = {MUSTER_NOTABLE, "the store forgets {data}: its time is over"},
    WORLD(OP_INVOKE) = {MUSTER_DETAIL, "{p} invokes {call}"},
    WORLD(OP_OK) = {MUSTER_DETAIL, "{p} completes {call}"},
    WORLD(OP_FAIL) = {MUSTER_DETAIL, "{p} fails to {call}"},
    WORLD(OP_INFO) = {MUSTER_DETAIL, "{p} does not know the outcome of {call}"},
    WORLD(OP_CONFLICT) = {MUSTER_NOTABLE, "conflicting operation: {data}"},

    NOTE(OP_REPORTED) = {MUSTER_TRAFFIC, "{p} reports {data}"},
    NOTE(STARTED) = {MUSTER_TRAFFIC, "{p} has started"},
    NOTE(JOINED) = {MUSTER_DETAIL, "{p} joins the cluster"},
    NOTE(DUPLICATE_ID) = {MUSTER_HEADLINE, "{p} refuses to run: a second process has its name"},
    NOTE(BOOTSTRAPPED) = {MUSTER_DETAIL, "{p} initializes its voter state"},
    NOTE(BOOTSTRAP_REFUSED) = {MUSTER_NOTABLE, "{p} has lost its state, and does not vote"},
    NOTE(VOTER_UNFIT) = {MUSTER_NOTABLE, "{p} does not vote: it has no valid state on disk"},
    NOTE(PROMISED) = {MUSTER_DETAIL, "{p} votes for epoch {epoch}"},
    NOTE(PROMISE_FAILED) = {MUSTER_NOTABLE, "{p} cannot vote: its disk does not take it"},
    NOTE(CAMPAIGN) = {MUSTER_NOTABLE, "{p} starts an election"},
    NOTE(ACQUIRED) = {MUSTER_DETAIL, "the store names {p} as the next leader"},
    NOTE(ATTEMPT_RELEASED) = {MUSTER_DETAIL, "{p} abandons its campaign"},
    NOTE(LEADER_ELECTED) = {MUSTER_HEADLINE, "{p} leads"},
    NOTE(LEASE_EXTENDED) = {MUSTER_TRAFFIC, "{p} renews its lease"},
    NOTE(LEADER_LOST) = {MUSTER_HEADLINE, "{p} leads no more: {reason}"},
    NOTE(RELEASED) = {MUSTER_DETAIL, "{p} tells the store that it leads no more"},
    NOTE(ZOMBIE_RELEASED) = {MUSTER_DETAIL, "{p} removes a record of its own that came too late"},
    NOTE(STALLED) = {MUSTER_NOTABLE, "{p} notices that it stalled for {late}"},
    NOTE(STORE_ERROR) = {MUSTER_NOTABLE, "the store refuses {p}: {data}"},
    NOTE(STORE_ERROR_OVER) = {MUSTER_DETAIL, "the store accepts {p} again"},
    NOTE(STORE_LOST) = {MUSTER_NOTABLE, "{p} cannot reach the store"},
    NOTE(STORE_BACK) = {MUSTER_NOTABLE, "{p} reaches the store again"},
    NOTE(MODE_VOTE) = {MUSTER_NOTABLE, "{p} votes for breaker {circuit} and mode {mode}"},
    NOTE(CONSENSUS) = {MUSTER_NOTABLE, "{p} counts {votes} votes: {outcome}"},
    NOTE(CONSENSUS_APPLIED) =
        {MUSTER_NOTABLE, "{p} follows the cluster's decision: breaker {circuit}, mode {mode}"},
    NOTE(MEMBER_LIVE) = {MUSTER_DETAIL, "{p} marks {member} as up"},
    NOTE(MEMBER_SUSPECT) = {MUSTER_DETAIL, "{p} misses heartbeats of {member}"},
    NOTE(MEMBER_GONE) = {MUSTER_NOTABLE, "{p} marks {member} as down"},
    NOTE(HEALTH) = {MUSTER_NOTABLE, "{p} is unhealthy"},
    NOTE(FALLBACK) = {MUSTER_NOTABLE, "{p} enters {mode} mode: {data}"},
    NOTE(ACTION_STARTED) = {MUSTER_HEADLINE, "{p} starts {action} for {subject}: {data}"},
    NOTE(ACTION_PREPARED) = {MUSTER_NOTABLE, "{p} prepares {action} for {subject}: {data}"},
    NOTE(ACTION_ENDED) = {MUSTER_HEADLINE, "{action} of {p} has ended: {result}"},
    NOTE(ACTION_DELEGATED) = {MUSTER_DETAIL, "{p} asks the subject to run an action: {data}"},
    NOTE(DELEGATION_ACCEPTED) = {MUSTER_NOTABLE, "{p} runs {action} for the leader"},
    NOTE(DELEGATION_DECLINED) = {MUSTER_HEADLINE, "{p} is in dry run, and declines {action}"},
    NOTE(DELEGATION_ENDED) = {MUSTER_NOTABLE, "{p} ends a delegated attempt: {result}"},
    NOTE(ACTION_SKIPPED) = {MUSTER_HEADLINE, "{p} does not run {action} for {subject}: {result}"},
    NOTE(HISTORY_DURABLE) = {MUSTER_TRAFFIC, "{p} has written its history"},
    NOTE(DRAINING) = {MUSTER_NOTABLE, "{p} is stopping: it takes no more work"},
    NOTE(STOPPED) = {MUSTER_NOTABLE, "{p} has stopped"},
    NOTE(PREDECESSOR_RELEASED) = {MUSTER_HEADLINE, "{p} releases the lease that it had before"},
    NOTE(RECORD_RESTORED) = {MUSTER_HEADLINE, "{p} writes its lost leader record again"},
    NOTE(TWO_VOTERS) = {MUSTER_DETAIL, "{p} warns: with two voters no loss is survived"},
    NOTE(ANOMALY) = {MUSTER_HEADLINE, "{p} decides on an anomaly: {decision} ({cause})"},
    NOTE(PHASE) = {MUSTER_NOTABLE, "{p} enters phase {data}"},
    NOTE(PHASE_REFUSED) = {MUSTER_NOTABLE, "{p} refuses to enter phase {data}"},
    NOTE(DRY_RUN) = {MUSTER_NOTABLE, "{p} switches dry run"},
    NOTE(DRY_RUN_REFUSED) = {MUSTER_NOTABLE, "{p} does not understand the order for dry run"},
    NOTE(STORM) = {MUSTER_HEADLINE,
                   "{p} sees {healthy} healthy members, and needs {needed} to act"},
    NOTE(HANDOVER) = {MUSTER_HEADLINE, "{p} hands the lead over: {data}"},
    NOTE(STUCK) = {MUSTER_HEADLINE, "{p} cannot act: {data}"},
    NOTE(ELIGIBILITY) = {MUSTER_DETAIL, "{p} publishes its health as {data}"},
    NOTE(UNHEALTHY) = {MUSTER_HEADLINE, "{p} is unhealthy: {data}"},
    NOTE(POLICY_STATE) = {MUSTER_HEADLINE, "{p} sets the policy's state: {data}"},
    NOTE(POLICY_ACCEPTED) = {MUSTER_HEADLINE, "{p} accepts the operator's command: {data}"},
    NOTE(POLICY_REFUSED) = {MUSTER_HEADLINE, "{p} refuses the operator's command {data}"},
    NOTE(POLICY_STORED) = {MUSTER_DETAIL, "{p} has stored the operator's command"},
    NOTE(POLICY_UNCONFIRMED) = {MUSTER_HEADLINE, "{p} may not have stored the command: {data}"},
    NOTE(JOB_FORGOTTEN) = {MUSTER_HEADLINE, "{p} removes the job {data} from the ledger"},
    NOTE(CONDITION_VALUES) = {MUSTER_DETAIL, "{p} tests a condition of its config"},
    NOTE(POLICY_FAULT) = {MUSTER_HEADLINE, "{p} drops a decision of its policy: {data}"},
    NOTE(ANOMALY_FORWARDED) = {MUSTER_HEADLINE,
                               "{p} decides on an anomaly of {subject}: {decision} ({cause})"},
    NOTE(HANDOVER_REFUSED) = {MUSTER_HEADLINE, "{p} does not hand over: {reason}"},
    NOTE(PAUSE_ASKED) = {MUSTER_NOTABLE, "{p} is told to pause or resume recovery"},
    NOTE(PAUSE_DURABLE) = {MUSTER_NOTABLE, "recovery is paused or resumed, whoever leads"},
    NOTE(PAUSE_REFUSED) = {MUSTER_NOTABLE, "{p} does not pause recovery: {reason}"},
    NOTE(UNSEALED) = {MUSTER_NOTABLE, "{p} could not tell a target that it leads: {data}"},
    NOTE(SEALED) = {MUSTER_DETAIL, "the targets know that {p} leads"},
    NOTE(VOTER_INITIALISED) = {MUSTER_NOTABLE, "{p} gets a new state on an operator's order"},
    NOTE(VOTER_INIT_REFUSED) = {MUSTER_NOTABLE, "{p} gets no new state: {reason}"},
    NOTE(AUTHORITY_STORE) = {MUSTER_DETAIL, "{p} trusts the store to say who leads"},
    NOTE(ELECTORATE_HELD) = {MUSTER_DETAIL, "{p} has the next set of voters on disk"},
    NOTE(ELECTORATE_SETTLED) = {MUSTER_NOTABLE, "{p} forgets the previous set of voters"},
    NOTE(WORK_ACCEPTED) = {MUSTER_NOTABLE, "{p} accepts the work item {data}"},
    NOTE(WORK_REFUSED) = {MUSTER_HEADLINE, "{p} refuses a work item: {cause}"},
    NOTE(WORK_ASSIGNED) = {MUSTER_NOTABLE, "{p} assigns the work item {data} to {member}"},
    NOTE(WORK_GRANTED) = {MUSTER_DETAIL, "{p} lets {member} run a work item"},
    NOTE(WORK_STARTED) = {MUSTER_NOTABLE, "{p} starts the work item {data}"},
    NOTE(WORK_RAN) = {MUSTER_DETAIL, "{p} has run a work item: {result}"},
    NOTE(WORK_ENDED) = {MUSTER_NOTABLE, "the work item {data} of {p} has ended: {result}"},
    NOTE(WORK_ALERT) = {MUSTER_HEADLINE, "nobody knows what became of the work item {data} of {p}"},
    NOTE(BULK_CIRCUIT) = {MUSTER_DETAIL, "{p} changes how much it writes to the store"},
    NOTE(WIRE_ASTRA) = {MUSTER_DETAIL, "{p} uses the legacy wire"},
    NOTE(WIRE_BRIDGE) = {MUSTER_DETAIL, "{p} uses both wires"},
    NOTE(WIRE_SETTLED) = {MUSTER_NOTABLE, "{p} leaves the legacy wire"},
    NOTE(ORIGIN_LOCK) = {MUSTER_DETAIL, "{p} takes or loses the legacy lock"},
    NOTE(LEDGER_DURABLE) = {MUSTER_TRAFFIC, "a majority keeps the list of actions of {p}"},
    NOTE(LEDGER_INHERITED) = {MUSTER_NOTABLE, "{p} inherits the action history"},
    NOTE(ORDERS_KEPT) = {MUSTER_DETAIL, "{p} keeps its orders on disk"},
    NOTE(ORDERS_HELD) = {MUSTER_DETAIL, "the voters have stored the command of {p}"},
    NOTE(ORDERS_LOST) = {MUSTER_NOTABLE, "{p} cannot read or obey its orders, and is in dry run"},
    NOTE(SETTING_DIFFERS) = {MUSTER_NOTABLE, "{p} warns: {data}"},
    NOTE(SETTING_AGREES) = {MUSTER_DETAIL, "{p} and {member} agree about their settings again"},
    NOTE(NEWCOMER_WAITS) = {MUSTER_NOTABLE, "{p} has no vote yet: {data}"},
    NOTE(VOTER_ADMITTED) = {MUSTER_NOTABLE, "{p} has a vote from now on"},
    NOTE(FOREIGN_CLUSTER) = {MUSTER_HEADLINE, "{p} finds another cluster of its name: {data}"},
    NOTE(CLUSTER_IDENTITY) = {MUSTER_DETAIL, "{p} knows the identity of its cluster"},
    NOTE(WRONG_CLUSTER) = {MUSTER_HEADLINE, "{p} refuses to take part in another cluster"},
    IN(PROGRAM) = {MUSTER_TRAFFIC, "{p} hears that a program has ended"},
    OUT(PROGRAM) = {MUSTER_TRAFFIC, "{p} gives an order for a program: {operation}"},
    WORLD(THREAD_STALLED) = {MUSTER_NOTABLE, "a thread of {p} stalls {data}"},
    WORLD(THREAD_RESUMED) = {MUSTER_NOTABLE, "the stalled thread of {p} continues"},
    WORLD(EXEC_STARTED) = {MUSTER_NOTABLE, "{p} runs {data}"},
    WORLD(EXEC_SUCCEEDED) = {MUSTER_NOTABLE, "{data} succeeds on {p}"},
    WORLD(EXEC_FAILED) = {MUSTER_HEADLINE, "{data}"},
    WORLD(OP_DEPENDENCY) = {MUSTER_NOTABLE, "{data}"},
    WORLD(WORKLOAD_STARTED) = {MUSTER_DETAIL, "{p} runs {data}"},
    WORLD(WORKLOAD_SUCCEEDED) = {MUSTER_DETAIL, "{data} succeeds on {p}"},
    WORLD(WORKLOAD_FAILED) = {MUSTER_NOTABLE, "{data}"},
    WORLD(FAULTS_PAUSED) = {MUSTER_NOTABLE, "{p} pauses the faults"},
    WORLD(STEP_STARTED) = {MUSTER_DETAIL, "{p} runs the set-up step {data}"},
    WORLD(STEP_SUCCEEDED) = {MUSTER_NOTABLE, "the set-up step {data} succeeds on {p}"},
    WORLD(STEP_FAILED) = {MUSTER_NOTABLE, "{data}"},
    WORLD(PREPARE_WORKS) = {MUSTER_NOTABLE, "requests work, and the system settles"},
    WORLD(PREPARE_DONE) = {MUSTER_HEADLINE, "the system is prepared: {data}"},
    WORLD(FINAL_STARTED) = {MUSTER_NOTABLE, "{p} runs the final check {data}"},
    WORLD(FINAL_SUCCEEDED) = {MUSTER_NOTABLE, "the final check {data} passes on {p}"},
    WORLD(FINAL_FAILED) = {MUSTER_HEADLINE, "{data}"},
    WORLD(DISK_REFUSED) = {MUSTER_NOTABLE, "the disk of {p} refuses a call: {data}"},
    WORLD(DISK_DAMAGED) = {MUSTER_NOTABLE, "on {p}, {cause}"},
    WORLD(OBSTACLE) = {MUSTER_DETAIL, "earlier on {p}: {cause}"},
    WORLD(PROGRAM_UP) = {MUSTER_HEADLINE, "the program runs on {p}"},
    WORLD(PROGRAM_TERM) = {MUSTER_NOTABLE, "the program on {p} gets TERM"},
    WORLD(PROGRAM_DOWN) = {MUSTER_HEADLINE, "the program on {p} is gone: {how}"},
    NOTE(PROGRAM_STARTED) = {MUSTER_DETAIL, "{p} starts the program"},
    NOTE(PROGRAM_STOPPING) = {MUSTER_DETAIL, "{p} stops the program: {reason}"},
    NOTE(PROGRAM_ENDED) = {MUSTER_DETAIL, "{p} knows that the program has ended"},
    NOTE(PROGRAM_FAILED) = {MUSTER_NOTABLE, "{p} counts failure {failures} of the program"},
    NOTE(ROLE_CHANGED) = {MUSTER_DETAIL, "{p} tells on_change of a new role or leader"},
    NOTE(ON_CHANGE_FAILED) = {MUSTER_NOTABLE, "on_change has failed on {p}"},
};

enum muster_weight muster_story_weight(uint16_t kind)
{
    if (kind >= MUSTER_EVENT_NOTE + MUSTER_NOTE_COUNT) /* a note of the user's own process */
        return MUSTER_NOTABLE;
    if (kind == MUSTER_EVENT_FIRED)
        return MUSTER_HEADLINE;
    if (kind == MUSTER_EVENT_ENDED || kind == MUSTER_EVENT_STORE)
        return MUSTER_DETAIL; /* the entry that fired tells it already */
    return sentences[kind].weight;
}

struct muster_kinds muster_story_kinds(enum muster_weight least)
{
    struct muster_kinds kinds = {{0}};
    for (uint16_t kind = 0; kind < MUSTER_KINDS_BITS; kind++)
        if (muster_story_weight(kind) >= least)
            muster_kinds_add(&kinds, kind);
    return kinds;
}

static void append(struct muster_text *t, const char *text, size_t size, size_t most)
{
    const struct muster_bytes shown = {(const uint8_t *)text, size < most ? size : most};
    muster_printable_add(t, shown, ' ');
    if (size > most)
        muster_text_add(t, "…");
}

/* ---- commands and replies of the store ---- */

static void append_value(struct muster_text *t, const struct muster_flat_value *v)
{
    switch (v->type) {
    case MUSTER_FLAT_INTEGER:
        muster_printable_add_integer(t, v->integer);
        break;
    case MUSTER_FLAT_NIL:
        muster_text_add(t, "nothing");
        break;
    case MUSTER_FLAT_ARRAY:
        muster_text_add(t, v->count == 0 ? "(empty)" : "");
        break;
    default:
        append(t, (const char *)v->bytes.at, v->bytes.size, VALUE_SHOWN);
        break;
    }
}

/* Append the values of flat data, separated by blanks, as far as they are short enough. */
static void append_flat(struct muster_text *t, struct muster_bytes data)
{
    struct muster_flat_value v;
    const size_t begin = t->length;
    struct muster_flat_reader reader = muster_flat_reader_of(data);
    while (muster_flat_next(&reader, &v) == 0) {
        if (t->length - begin > DATA_SHOWN) {
            muster_text_add(t, " …");
            return;
        }
        if (t->length > begin && (v.type != MUSTER_FLAT_ARRAY || v.count == 0))
            muster_text_add(t, " ");
        append_value(t, &v);
    }
}

/* Scripts are long: name the key that one works on instead. False: the command is none. */
static bool append_script(struct muster_text *t, struct muster_bytes data)
{
    struct muster_flat_value v;
    struct muster_flat_reader reader = muster_flat_reader_of(data);
    for (uint32_t i = 0; muster_flat_next(&reader, &v) == 0; i++) {
        if (i == 1 &&
            (v.type != MUSTER_FLAT_BULK || v.bytes.size < 4 || memcmp(v.bytes.at, "EVAL", 4) != 0))
            return false;
        if (i == 4 && v.type == MUSTER_FLAT_BULK) {
            muster_text_add(t, "a script on ");
            append(t, (const char *)v.bytes.at, v.bytes.size, 2 * VALUE_SHOWN);
            return true;
        }
    }
    return false;
}

static void append_command(struct muster_text *t, struct muster_bytes data)
{
    if (!append_script(t, data))
        append_flat(t, data);
}

/* The requests and replies that sentences with fixed words would not explain. */
static bool append_traffic(struct teller *t, struct muster_text *text,
                           const struct muster_record *r)
{
    const char *name = r->process == MUSTER_NOBODY ? "" : member_name(t, r->process);
    if (r->kind == MUSTER_EVENT_EXECUTED)
        muster_text_add(text, "the store runs for ");
    muster_text_add(text, name);
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST) {
        bool health = r->out_request.endpoint == MUSTER_ENDPOINT_HEALTH;
        muster_text_add(text, health ? " asks for its health" : " sends ");
        append_command(text, r->data);
    } else if (r->kind == MUSTER_EVENT_EXECUTED) {
        muster_text_add(text, ": ");
        if (r->cause > 0 && r->cause <= t->trace->count)
            append_command(text, muster_trace_at(t->trace, r->cause - 1)->data);
    } else if (r->kind == MUSTER_EVENT_INPUT + MUSTER_IN_REPLY && r->status != MUSTER_STATUS_OK) {
        muster_text_add(text, " gets no answer");
    } else if (r->kind == MUSTER_EVENT_INPUT + MUSTER_IN_REPLY ||
               r->kind == MUSTER_EVENT_INPUT + MUSTER_IN_PUSH) {
        muster_text_add(text,
                        r->kind == MUSTER_EVENT_INPUT + MUSTER_IN_PUSH ? " hears " : " gets ");
        append_flat(text, r->data);
    } else {
        return false;
    }
    return true;
}

/* ---- messages between nodes ---- */

static bool is_text(struct muster_bytes data)
{
    for (size_t i = 0, length; i < data.size; i += length) {
        const bool is_space = data.at[i] == '\n' || data.at[i] == '\r' || data.at[i] == '\t';
        length = is_space ? 1 : muster_inert_length((const char *)data.at + i, data.size - i);
        if (length == 0)
            return false;
    }
    return data.size > 0;
}

void muster_story_message(const struct muster_story *s, const struct muster_record *r, size_t most,
                          struct muster_text *text)
{
    const struct muster_bytes type = muster_message_type(r, s->message_names);
    const bool readable = is_text(r->data);
    const size_t offset = (uintptr_t)type.at - (uintptr_t)r->data.at;
    if (type.size > 0 && (!readable || offset > strlen("{\"type\": \""))) {
        muster_printable_add(text, type, ' '); /* the contents do not begin with it */
        muster_text_add(text, " ");
    }
    if (readable) {
        append(text, (const char *)r->data.at, r->data.size, most);
    } else {
        muster_text_add_number(text, "(", r->data.size);
        muster_text_add(text, " bytes)");
    }
}

static void append_message(struct teller *t, struct muster_text *text,
                           const struct muster_record *r)
{
    if (r->kind >= MUSTER_EVENT_WORLD && r->cause > 0 && r->cause <= t->trace->count)
        r = muster_trace_at(t->trace, r->cause - 1);
    muster_story_message(t->story, r, 2 * DATA_SHOWN, text);
}

/* ---- other records ---- */

static void append_integer(struct teller *t, struct muster_text *text,
                           const struct muster_record *r, const char *name, size_t length)
{
    const struct muster_event_type *type = muster_event_type(r->kind);
    for (uint32_t i = 0; i < 4; i++) {
        const char *own = type->arg[i];
        if (strcspn(own, ":") != length || strncmp(own, name, length) != 0)
            continue;
        char number[24];
        const char *word = muster_word_of(r, own, r->arg[i], &t->words);
        if (strcmp(own, "result") == 0)
            word = result_words(r->arg[i]);
        if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_LOST && strcmp(own, "reason") == 0)
            word = lost_words(r->arg[i]);
        if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_CONSENSUS && strcmp(own, "outcome") == 0)
            word = vote_words(r->arg[i]);
        if (r->kind == MUSTER_EVENT_DISK_FAULT)
            word = r->disk_fault.on || r->disk_fault.what == MUSTER_DISK_FAULT_GOOD
                       ? disk_fault_words(r->disk_fault.what)
                       : "recovers from one of its faults";
        if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK)
            word = r->arg[i] == MUSTER_DISK_READ   ? "reads from"
                   : r->arg[i] == MUSTER_DISK_SYNC ? "syncs"
                                                   : "writes to";
        if (!word && muster_word_is_time(own))
            word = tell_length(t, r->arg[i]);
        snprintf(number, sizeof number, "%llu", (unsigned long long)r->arg[i]);
        muster_text_add(text, word ? word : number);
        return;
    }
}

static void append_sentence(struct teller *t, struct muster_text *text,
                            const struct muster_record *r, const char *sentence)
{
    while (*sentence) {
        size_t plain = strcspn(sentence, "{");
        muster_text_add_bytes(text, (struct muster_bytes){(const uint8_t *)sentence, plain});
        sentence += plain;
        if (*sentence != '{')
            return;
        size_t length = strcspn(++sentence, "}");
        if (length == 1 && *sentence == 'p')
            muster_text_add(text,
                            r->process == MUSTER_NOBODY ? "the store" : member_name(t, r->process));
        else if (length == 4 && strncmp(sentence, "data", length) == 0)
            append(text, (const char *)r->data.at, r->data.size, DATA_SHOWN);
        else if (strncmp(sentence, "cause}", length + 1) == 0)
            append(text, (const char *)r->data.at, r->data.size, CAUSE_SHOWN);
        else if (strncmp(sentence, "message}", length + 1) == 0)
            append_message(t, text, r);
        else if (strncmp(sentence, "call}", length + 1) == 0)
            muster_text_add(text, operation_words(t, r, &(const char *){NULL}));
        else
            append_integer(t, text, r, sentence, length);
        sentence += length + 1;
    }
}

/* A note of the user's own process: its name and what it says. */
static void append_own_note(struct teller *t, struct muster_text *text,
                            const struct muster_record *r)
{
    const char *name = muster_line_note(t->trace->notes, r->kind);
    muster_text_add(text, member_name(t, r->process));
    muster_text_add(text, ": ");
    muster_text_add(text, name ? name : "a note");
    for (uint32_t i = 0; i < 4; i++) {
        char number[24];
        snprintf(number, sizeof number, " %llu", (unsigned long long)r->arg[i]);
        if (r->arg[i] != 0)
            muster_text_add(text, number);
    }
    if (r->data.size > 0)
        muster_text_add(text, " ");
    append(text, (const char *)r->data.at, r->data.size, DATA_SHOWN);
}

/* The text is a sentence, which usually begins with the node's name. */
static void append_program_failure(struct teller *t, struct muster_text *text,
                                   const struct muster_record *r)
{
    struct muster_bytes words = r->data;
    const bool has_name = muster_text_equal(muster_text_token(&words), member_name(t, r->process));
    append_sentence(t, text, r, has_name ? "{data}" : "{p}: {data}");
}

static uint32_t lane_of(const struct teller *t, const struct muster_record *r)
{
    const uint32_t actions = t->story->lane_count - 1;
    switch (r->kind) {
    case MUSTER_EVENT_STORE:
    case MUSTER_EVENT_EXECUTED:
    case MUSTER_EVENT_KEY_EXPIRED:
        return MUSTER_LANE_STORE;
    case MUSTER_EVENT_TARGET_STARTED:
    case MUSTER_EVENT_TARGET_ENDED:
    case MUSTER_EVENT_TARGET_REFUSED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_PREPARED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_ENDED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_SKIPPED:
        return t->story->lane[actions].kind == MUSTER_LANE_ACTIONS_KIND
                   ? actions
                   : MUSTER_LANE_OF_MEMBER(r->process);
    default:
        return r->process == MUSTER_NOBODY ? MUSTER_LANE_FAULTS : MUSTER_LANE_OF_MEMBER(r->process);
    }
}

static void tell_record(struct teller *t, const struct muster_record *r, char *room, size_t size)
{
    struct muster_text text = muster_text_in(room, size);
    bool own = r->kind >= MUSTER_EVENT_NOTE + MUSTER_NOTE_COUNT;
    const struct sentence *s = own ? NULL : &sentences[r->kind];
    if (r->kind == MUSTER_EVENT_FIRED || r->kind == MUSTER_EVENT_ENDED ||
        r->kind == MUSTER_EVENT_STORE) {
        bool ended = r->kind == MUSTER_EVENT_ENDED;
        const struct fault *f = fault_of(t, r);
        muster_text_add(&text, ended ? "ended: " : "");
        muster_text_add(&text, f ? f->words : ended ? "a fault" : "something is done to the store");
    } else if (muster_event_is_activity(r->kind)) {
        append_activity(t, &text, r);
    } else if (r->kind == MUSTER_EVENT_NOTE + MUSTER_SERVICE_FAILED &&
               muster_trace_has_programs(t->trace)) {
        append_program_failure(t, &text, r);
    } else if (repeats_claim(t, r)) {
        append_sentence(t, &text, r, "{p} still leads");
    } else if (own) {
        append_own_note(t, &text, r);
    } else if (r->kind == MUSTER_EVENT_RESET && r->reset.endpoint == r->process) {
        append_sentence(t, &text, r, "{p} loses its connections");
    } else if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_HEALTH) {
        append_sentence(t, &text, r, is_good_health(r) ? "{p} is healthy" : s->text);
        if (r->health.failed > 0 && r->health.failed != MUSTER_COUNT_UNKNOWN)
            append_sentence(t, &text, r, "; failed components: {failed}");
        if (r->health.circuit > MUSTER_CIRCUIT_CLOSED)
            append_sentence(t, &text, r, "; its breaker is {circuit}");
    } else if (r->kind == MUSTER_EVENT_DISK_DAMAGED && r->data.size > 0) {
        struct muster_record shown = *r;
        shown.data = muster_text_bytes(muster_damage_words(r->data, t->memory));
        append_sentence(t, &text, &shown, s->text);
    } else if (s->text) {
        append_sentence(t, &text, r, s->text);
        if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_STOPPED && r->data.size > 0)
            append_sentence(t, &text, r, " by itself: {data}");
        if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_DELEGATION_ENDED && r->data.size > 0)
            append_sentence(t, &text, r, " ({data})");
        if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_DRY_RUN)
            muster_text_add(&text, r->dry_run.on ? " on" : " off");
    } else if (!append_traffic(t, &text, r)) {
        muster_text_add(&text, " ");
        muster_text_add(&text, muster_event_type(r->kind)->name);
    }
    if (r->action && muster_event_is_action_step(r->kind)) {
        muster_text_add(&text, " (");
        append(&text, r->action->name, strlen(r->action->name), DATA_SHOWN);
        muster_text_add(&text, r->action->subject[0] ? " for " : "");
        append(&text, r->action->subject, strlen(r->action->subject), DATA_SHOWN);
        muster_text_add(&text, ")");
    }
    if (r->stack && r->kind != MUSTER_EVENT_THREAD_STALLED) {
        const int frames = muster_event_is_file(r->kind) ? 1 : FRAMES_SHOWN;
        muster_text_add(&text, r->kind == MUSTER_EVENT_CODE_ENTERED ? ": " : " in ");
        append(&text, r->stack, muster_stack_length(r->stack, frames, STACK_SHOWN), STACK_SHOWN);
    }
}

bool is_good_health(const struct muster_record *r)
{
    const bool is_witness = r->health.score == MUSTER_WITNESS_HEALTH_SCORE &&
                            r->health.circuit == MUSTER_CIRCUIT_UNKNOWN;
    return r->health.failed == 0 && (r->health.class == MUSTER_HEALTH_HEALTHY || is_witness);
}

/* Every start has these: good health, the first mode and decision, and scripts that Redis
 * does not have yet. */
static bool is_routine(const struct muster_record *r)
{
    struct muster_bytes text = r->data;
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_STORE_ERROR)
        return muster_text_equal(muster_text_token(&text), "NOSCRIPT");
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_FALLBACK)
        return r->fallback.from == MUSTER_MODE_UNKNOWN && r->fallback.mode == MUSTER_MODE_PRIMARY;
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_CONSENSUS)
        return r->consensus.sequence == 1 && r->consensus.outcome == MUSTER_OUTCOME_DECIDED;
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_CONSENSUS_APPLIED)
        return r->consensus_applied.sequence == 1 &&
               r->consensus_applied.circuit == MUSTER_CIRCUIT_CLOSED &&
               r->consensus_applied.mode == MUSTER_MODE_PRIMARY;
    return r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_HEALTH && is_good_health(r);
}

static bool repeats_fault(const struct teller *t, const struct muster_record *r, const char *words)
{
    const struct fault *f = r->cause > 0 && r->kind != MUSTER_EVENT_FIRED ? fault_of(t, r) : NULL;
    return f && f->words && strncmp(f->words, words, strlen(words)) == 0;
}

void muster_story_told(const struct muster_story *s, size_t record, struct muster_told *ret)
{
    const struct muster_record *r = muster_trace_at(s->trace, record);
    struct teller *t = s->teller;
    struct muster_memory *lasting = t->memory, passing = {0};
    ret->lane = lane_of(t, r);
    ret->weight = is_routine(r) || repeats_claim(t, r) ? MUSTER_DETAIL
                                                       : muster_story_weight(r->kind);
    t->memory = &passing; /* parts of the sentence are not kept */
    tell_record(t, r, ret->words, sizeof ret->words);
    t->memory = lasting;
    ret->repeats_fault = ret->weight > MUSTER_TRAFFIC && repeats_fault(t, r, ret->words);
    muster_memory_free(&passing);
}
