/* SPDX-License-Identifier: Apache-2.0 */
/* The title of a story, the reason, and the few events that led to it. */
#include "reports/story/failure_details.h"
#include "reports/story/teller.h"
#include "sim/hosts/command/command_process.h"
#include "sim/trace/stored_failure.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* ---- steps ---- */

struct muster_step *add_step(struct teller *t, size_t record, const char *words, const char *more)
{
    struct muster_story *s = t->story;
    for (uint32_t i = 0; i < s->step_count; i++)
        if (s->step[i].record == record)
            return &s->step[i];
    if (s->step_count == MUSTER_STEPS_MAX) { /* drop the second: the first says who led */
        memmove(&s->step[1], &s->step[2], (MUSTER_STEPS_MAX - 2) * sizeof *s->step);
        s->step_count--;
    }
    s->step[s->step_count] = (struct muster_step){.record = record, .words = words, .more = more};
    return &s->step[s->step_count++];
}

static int compare_steps(const void *a, const void *b)
{
    const struct muster_step *x = a, *y = b;
    return x->record < y->record ? -1 : x->record > y->record;
}

struct muster_step *add_lead_step(struct teller *t, const struct leadership *x, const char *more)
{
    return add_step(t, x->record, tell(t, "%s leads", member_name(t, x->process)), more);
}

const char *fault_more(struct teller *t, const struct fault *f)
{
    const struct muster_trace *trace = t->trace;
    for (size_t i = f->record; i < trace->count && time_of_record(t, i) == f->from; i++) {
        const struct muster_record *r = muster_trace_at(trace, i);
        if (r->kind == MUSTER_EVENT_STORE && r->store.counted && r->store.keys == 0 &&
            fault_of(t, r) == f)
            return strcmp(f->verb, "store") == 0 && f->value->text &&
                           strcmp(f->value->text, "crash") == 0
                       ? "it keeps nothing"
                       : "it has forgotten everything";
    }
    if (f->is_active && strcmp(f->verb, "partition") == 0)
        return "until the end of the run";
    return f->to > f->from ? tell(t, "for %s", tell_length(t, f->to - f->from)) : "";
}

/* Fill the remaining steps with the last faults before a record. */
static void add_faults_before(struct teller *t, size_t record)
{
    for (size_t i = t->fault_count; i-- > 0 && t->story->step_count < MUSTER_STEPS_MAX;)
        if (t->fault[i].record < record)
            add_step(t, t->fault[i].record, t->fault[i].words, fault_more(t, &t->fault[i]));
}

static bool touches(const struct fault *f, uint32_t a, uint32_t b)
{
    return muster_member_set_has(f->struck, a) || muster_member_set_has(f->struck, b) ||
           strcmp(f->verb, "store") == 0 || strcmp(f->verb, "partition") == 0 ||
           strcmp(f->verb, "link") == 0 || strcmp(f->verb, "clock") == 0;
}

/* ---- two leaders at once ---- */

/* The last two that led at the same time at the end of the run; false: there were none. */
static bool find_pair(const struct teller *t, const struct leadership **first,
                      const struct leadership **second)
{
    for (size_t i = t->lead_count; i-- > 1;)
        for (size_t k = i; k-- > 0;)
            if (t->lead[i].process != t->lead[k].process && t->lead[k].to > t->lead[i].from &&
                t->lead[i].to >= t->story->ended) {
                *first = &t->lead[k];
                *second = &t->lead[i];
                return true;
            }
    return false;
}

/* When a member asked for the lead that it got; NONE: it did not say. */
static size_t campaign_before(const struct teller *t, const struct leadership *x)
{
    for (size_t i = x->record; i-- > 0;) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        if (r->process == x->process && r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_CAMPAIGN)
            return i;
        if (r->time + 10 * MUSTER_SECOND < x->from)
            break;
    }
    return NONE;
}

/* The first of the last three faults that struck between two elections and touch one of the two
 * leaders; fault_count: there is none. */
static size_t first_fault_between(const struct teller *t, const struct leadership *a,
                                  const struct leadership *b)
{
    size_t first = t->fault_count;
    uint32_t found = 0;
    for (size_t i = t->fault_count; i-- > 0 && found < 3;)
        if (t->fault[i].from >= a->from && t->fault[i].from <= b->from &&
            touches(&t->fault[i], a->process, b->process)) {
            first = i;
            found++;
        }
    return first;
}

/* "The store restarts at 25.0 s: it has forgotten everything. Then " */
static const char *what_happened_before(struct teller *t, const struct fault *f)
{
    const char *more = fault_more(t, f);
    char *text = muster_memory_copy(t->memory, f->words, strlen(f->words));
    if (strncmp(text, "the ", 4) == 0)
        text[0] = 'T';
    return tell(t, "%s at %s%s%s. Then ", text, tell_time(t, f->from), *more ? ": " : "", more);
}

/* The last record of a kind and a process before an index; NONE: there is none. */
static size_t find_last(const struct teller *t, uint16_t kind, uint32_t process, size_t before)
{
    const struct muster_kinds kinds = muster_kinds_of(kind);
    size_t i = before;
    while ((i = muster_trace_find_back(t->trace, &kinds, i)) != MUSTER_NO_RECORD)
        if (muster_trace_at(t->trace, i)->process == process)
            return i;
    return NONE;
}

/* Add the pause from which a leader wakes up after the record `since`, if it goes on leading.
 * Returns whether there is one. */
static bool add_waking(struct teller *t, const struct leadership *x, size_t since)
{
    const size_t woke = find_last(t, MUSTER_EVENT_RESUME, x->process, t->trace->count);
    if (woke == NONE || woke < since || x->ends <= time_of_record(t, woke) ||
        x->lost < t->trace->failed_record)
        return false;
    const size_t paused = find_last(t, MUSTER_EVENT_PAUSE, x->process, woke);
    const struct fault *f = paused != NONE ? fault_of(t, muster_trace_at(t->trace, paused)) : NULL;
    if (f)
        add_step(t, f->record, f->words, fault_more(t, f));
    add_step(t, woke, tell(t, "%s wakes up from its pause", member_name(t, x->process)),
             "it goes on leading")
        ->hot = true;
    return true;
}

/* Returns whether the steps end with the failure. `one_leader` judges a leader that wakes up only
 * at the next input of any member, and that input explains nothing. */
static bool explain_pair(struct teller *t, const struct leadership *a, const struct leadership *b)
{
    struct muster_story *s = t->story;
    const char *old = member_name(t, a->process), *new = member_name(t, b->process);
    const char *before = "";
    add_lead_step(t, a, a->length > 0 ? tell(t, "lease of %s", tell_length(t, a->length)) : "")
        ->is_evidence = true;
    for (size_t i = first_fault_between(t, a, b); i < t->fault_count && t->fault[i].from <= b->from;
         i++) {
        if (!touches(&t->fault[i], a->process, b->process))
            continue;
        add_step(t, t->fault[i].record, t->fault[i].words, fault_more(t, &t->fault[i]));
        before = what_happened_before(t, &t->fault[i]);
    }
    s->topic = "Two leaders at once";
    s->title = tell(t, "%s: %s and %s", s->topic, old, new);
    s->why =
        a->ends == MUSTER_NEVER
            ? tell(t, "%s%s began to lead, but %s had not stepped down.", before, new, old)
            : tell(t, "%s%s began to lead, but the lease of %s runs for another %s.", before, new,
                   old, tell_length(t, a->ends > b->from ? a->ends - b->from : 0));
    size_t asked = campaign_before(t, b);
    muster_time then = asked != NONE ? time_of_record(t, asked) : 0;
    if (asked != NONE)
        add_step(t, asked, tell(t, "%s asks for the lead", new),
                 a->renewed < then ? tell(t, "%s last renewed its lease %s before", old,
                                          tell_length(t, then - a->renewed))
                                   : "");
    add_step(t, b->record, tell(t, "%s leads, too", new), tell(t, "%s still leads", old))->hot =
        true;
    const bool old_wakes = add_waking(t, a, b->record), new_wakes = add_waking(t, b, b->record);
    if (muster_trace_has_programs(t->trace)) {
        if (!*before)
            add_faults_before(t, a->record);
        return true;
    }
    return (old_wakes || new_wakes) &&
           muster_stored_failure_of(t->trace->property).subject == MUSTER_ABOUT_LEADERS;
}

/* ---- expectations ---- */

static uint32_t count_up(const struct teller *t)
{
    uint32_t up = 0;
    for (uint32_t p = 0; p < t->trace->voters; p++)
        up += t->up_since[p] != MUSTER_NEVER;
    return up;
}

/* When the last record of a kind occurred; 0 if there is none. */
static muster_time last_time_of(const struct teller *t, uint16_t kind)
{
    const struct muster_kinds kinds = muster_kinds_of(kind);
    const size_t i = muster_trace_find_back(t->trace, &kinds, t->trace->count);
    return i == MUSTER_NO_RECORD ? 0 : time_of_record(t, i);
}

/* Whether a lease has remained after its holder stopped leading, because nobody released it. */
static bool outlasts_leader(const struct teller *t, const struct leadership *x)
{
    return x->ends != MUSTER_NEVER && x->ends > x->to &&
           last_time_of(t, MUSTER_EVENT_NOTE + MUSTER_NOTE_RELEASED) < x->to &&
           last_time_of(t, MUSTER_EVENT_NOTE + MUSTER_NOTE_PREDECESSOR_RELEASED) < x->to;
}

/* Say who could lead, and what the others wait for. */
static const char *why_nobody_leads(struct teller *t)
{
    const struct leadership *last = t->lead_count > 0 ? &t->lead[t->lead_count - 1] : NULL;
    const uint32_t up = count_up(t), voters = t->trace->voters;
    const bool has_votes = strcmp(t->trace->process, "muster") == 0;
    const char *votes = tell(t, "%u of %u %s are up%s.", up, voters, has_votes ? "voters" : "nodes",
                             has_votes && up <= voters / 2 ? ", and a leader needs a majority"
                                                           : "");
    if (!last)
        return tell(t, "Nobody has led so far; %s", votes);
    const char *old = member_name(t, last->process);
    const bool has_outlasted = outlasts_leader(t, last);
    if (last->ends != MUSTER_NEVER && last->ends > t->story->ended &&
        (has_outlasted || last->lost == NONE))
        return tell(t, "The lease of %s runs until %s; %s", old, tell_time(t, last->ends), votes);
    if (!has_outlasted)
        return tell(t, "%s led last, until %s; %s", old, tell_time(t, last->to), votes);
    const bool is_quiet =
        has_votes && last_time_of(t, MUSTER_EVENT_NOTE + MUSTER_NOTE_CAMPAIGN) < last->ends;
    return tell(t, "%s led until %s, but its lease ran until %s; %s%s", old, tell_time(t, last->to),
                tell_time(t, last->ends), votes,
                is_quiet ? " No election has started since it expired." : "");
}

/* Nobody else can lead until the lease of a lost leader has expired, which leaves no record. */
static void add_expiry_step(struct teller *t)
{
    const struct leadership *x = t->lead_count > 0 ? &t->lead[t->lead_count - 1] : NULL;
    if (!x || !outlasts_leader(t, x) || x->ends > t->story->ended)
        return;
    size_t before = t->trace->count - 1;
    while (time_of_record(t, before) > x->ends)
        before--;
    const char *words = tell(t, "the lease of %s expires", member_name(t, x->process));
    add_step(t, before, words, "")->unrecorded_at = x->ends;
}

/* ---- everything else ---- */

/* A fault or a new leader. */
struct event {
    size_t record;
    const char *words, *more;
    const struct fault
        *fault;     /* null: a new leader. Of a fault `more` is found when it is a step */
    uint32_t times; /* a fault that came so often in a row */
};

static struct event next_event(struct teller *t, size_t *fault, size_t *lead)
{
    const struct fault *f = *fault < t->fault_count ? &t->fault[*fault] : NULL;
    const struct leadership *x = *lead < t->lead_count ? &t->lead[*lead] : NULL;
    if (f && (!x || f->record < x->record)) {
        ++*fault;
        return (struct event){f->record, f->words, "", f, 1};
    }
    assert(x); /* the caller knows that one of the two is left */
    const struct leadership *before = ++*lead > 1 ? x - 1 : NULL;
    const muster_time led = before ? worked_until(t, before) : x->from;
    const bool gap = x->from > led + MUSTER_SECOND;
    return (struct event){x->record, tell(t, "%s leads", member_name(t, x->process)),
                          gap ? tell(t, "after %s without a leader", tell_length(t, x->from - led))
                              : "",
                          NULL, 1};
}

/* What was done to the cluster, and who led because of it: the last events, or of a run that passed
 * the first ones. */
static void add_general_steps(struct teller *t, bool failed)
{
    const size_t all = t->fault_count + t->lead_count;
    const size_t most = MUSTER_STEPS_MAX - 1 - t->story->step_count;
    struct event *event = muster_memory_take(t->memory, (all + 1) * sizeof *event);
    size_t count = 0, fault = 0, lead = 0;
    while (fault + lead < all) {
        struct event e = next_event(t, &fault, &lead);
        if (count > 0 && strcmp(event[count - 1].words, e.words) == 0)
            event[count - 1].times++;
        else
            event[count++] = e;
    }
    for (size_t i = failed && count > most ? count - most : 0, n = 0; i < count && n < most;
         i++, n++) {
        const struct event *e = &event[i];
        const char *more = e->fault ? fault_more(t, e->fault) : e->more;
        t->story->steps_left_out = failed ? 0 : count - i - 1;
        add_step(t, e->record, e->words,
                 e->times > 1 ? tell(t, "%s%s%u times", more, *more ? ", " : "", e->times) : more);
    }
}

struct muster_step *add_record_step(struct teller *t, size_t record)
{
    struct muster_told told;
    muster_story_told(t->story, record, &told);
    return add_step(t, record, tell(t, "%s", told.words), "");
}

/* The last record of a run of programs, which only holds a hash. */
static bool is_call_hash(const struct teller *t, size_t record)
{
    const char *name = muster_line_note(t->trace->notes, muster_trace_at(t->trace, record)->kind);
    return name && strcmp(name, "system_calls") == 0 && muster_trace_has_programs(t->trace);
}

/* Add the record at which the run failed. Where there are no leaders, as a user's own processes
 * may have none, add the notable records before it. */
static void add_last_records(struct teller *t)
{
    const size_t failed = t->trace->complete ? t->trace->failed_record : t->trace->count;
    const bool has_context = t->lead_count > 0 || (t->fault_count > 0 && !t->trace->notes);
    const size_t few = has_context || muster_trace_has_programs(t->trace) ? 0 : 5;
    const struct muster_kinds notable = muster_story_kinds(MUSTER_NOTABLE);
    if (failed > 0 && is_call_hash(t, failed - 1))
        add_step(t, failed - 1, "the run ends", "");
    for (size_t i = failed;
         t->story->step_count < few &&
         (i = muster_trace_find_back(t->trace, &notable, i)) != MUSTER_NO_RECORD;) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        const struct fault *f = r->cause > 0 ? fault_of(t, r) : NULL;
        if (!f || f->from != r->time) /* else the fault's own step says it */
            add_record_step(t, i);
    }
    const size_t details = failure_block_lines(t->trace) > 0 ? 0 : DETAIL_STEPS_MAX;
    for (size_t i = failed; failed > 0 && i < t->trace->count && i < failed + details; i++)
        if (muster_trace_at(t->trace, i)->kind == MUSTER_EVENT_PROPERTY_PRINT)
            add_record_step(t, i);
    if (failed == 0 || strcmp(t->trace->verdict, "violated") != 0)
        return;
    add_record_step(t, failed - 1)->hot = true;
}

/* Traces up to version 0.3.0 have no evidence, but the first time of a job is easy to find. */
static struct muster_evidence evidence_of(struct teller *t)
{
    const uint16_t done = MUSTER_EVENT_NOTE + MUSTER_SERVICE_JOB_DONE;
    const uint64_t last = t->trace->failed_record;
    if (t->trace->evidence.reason || last == 0 ||
        muster_stored_failure_of(t->trace->property).subject != MUSTER_ABOUT_JOB)
        return t->trace->evidence;
    for (size_t i = 0; i + 1 < last; i++) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        const struct muster_bytes job = muster_trace_at(t->trace, last - 1)->data;
        if (r->kind == done && job.size > 0 && r->data.size == job.size &&
            memcmp(r->data.at, job.at, job.size) == 0)
            return (struct muster_evidence){MUSTER_REASON_JOB_REPEATED, {i + 1, last}, ""};
    }
    return t->trace->evidence;
}

/* "Failed: leader returns", from the name of a property, unless that would say the opposite. */
static const char *property_title(struct teller *t)
{
    const struct muster_stored_failure failure = muster_stored_failure_of(t->trace->property);
    const bool is_violated = strcmp(t->trace->verdict, "unmet") != 0;
    if (failure.title && is_violated == (failure.cause == MUSTER_CAUSE_VIOLATION))
        return failure.title;
    char *title = muster_memory_copy(t->memory, t->trace->property, strlen(t->trace->property));
    for (char *c = title; *c; c++)
        *c = *c == '_' ? ' ' : *c;
    return tell(t, "Failed: %s", title);
}

static const char *failure_title(struct teller *t, const struct muster_evidence *e)
{
    static const char *const titles[MUSTER_REASON_COUNT] = {
        [MUSTER_REASON_NO_LEADER] = "Nobody leads",
        [MUSTER_REASON_WRONG_LEADER] = "An unexpected node leads",
        [MUSTER_REASON_JOB_REPEATED] = "A job was done twice",
        [MUSTER_REASON_STALE_LEADER] = "A replaced leader did not step down",
        [MUSTER_REASON_WRONG_DECISION] = "The mode or the breaker is not as expected"};
    if (e->reason == MUSTER_REASON_EVENT_COUNT)
        return tell(t, "%s: not as often as expected", e->subject);
    return titles[e->reason] ? titles[e->reason] : property_title(t);
}

/* Add the operations that make a history invalid, the last failover between them, and the last
 * faults before them. False if there are none. */
static bool explain_history(struct teller *t)
{
    const struct muster_story *s = t->story;
    const uint32_t most = MUSTER_STEPS_MAX - (t->lead_count > 1 ? 3 : 2);
    size_t first = NONE, last = 0;
    for (int culprits = 1; culprits >= 0; culprits--) {
        for (size_t i = s->operation_count; i-- > 0 && s->step_count + culprits < most;) {
            const struct muster_story_operation *x = &s->operation[i];
            if (!x->conflicts || x->is_culprit != culprits)
                continue;
            struct muster_step *step = add_record_step(t, x->ended);
            step->more = operation_peers(t, x);
            step->hot = x->is_culprit;
            step->is_evidence = true;
            first = x->invoked < first ? x->invoked : first;
            last = x->ended > last ? x->ended : last;
        }
    }
    for (size_t i = t->lead_count; i-- > 1 && t->lead[i].record > first;) {
        if (t->lead[i].record > last || t->lead[i].process == t->lead[i - 1].process)
            continue;
        add_lead_step(t, &t->lead[i], tell(t, "after %s", member_name(t, t->lead[i - 1].process)));
        break;
    }
    add_faults_before(t, last);
    return last > 0;
}

/* False if the evidence names no record. */
static bool explain_evidence(struct teller *t, const struct muster_evidence *e)
{
    struct muster_step *step = NULL;
    for (uint32_t i = 0; i < MUSTER_EVIDENCE_MAX && e->record[i] > 0; i++) {
        step = add_record_step(t, e->record[i] - 1);
        step->is_evidence = true;
        if (e->reason == MUSTER_REASON_JOB_REPEATED)
            step->more = i == 0 ? "the first time" : "the second time";
    }
    if (!step)
        return false;
    step->hot = true;
    add_general_steps(t, true);
    return true;
}

/* Leaders of different terms may overlap, so that is no reason for a program's other failures. */
static bool may_concern_two_leaders(const struct muster_trace *trace)
{
    const struct muster_stored_failure failure = muster_stored_failure_of(trace->property);
    return muster_trace_has_programs(trace) ? failure.subject == MUSTER_ABOUT_LEADERS
                                            : failure.cause != MUSTER_CAUSE_EXPECTATION;
}

static void explain_failure(struct teller *t)
{
    struct muster_story *s = t->story;
    const struct leadership *first, *second;
    const struct muster_evidence e = evidence_of(t);
    bool told = false; /* the steps end with the failure */
    s->title = failure_title(t, &e);
    s->why = e.reason == MUSTER_REASON_NO_LEADER ? why_nobody_leads(t) : t->trace->text;
    if (e.reason == MUSTER_REASON_NO_LEADER)
        add_expiry_step(t);
    if (e.reason == MUSTER_REASON_WRONG_DECISION)
        explain_decision(t);
    if (e.reason == MUSTER_REASON_ACTION_COUNT)
        explain_action(t, e.subject);
    else if (explain_evidence(t, &e) || explain_history(t))
        told = true;
    else if (may_concern_two_leaders(t->trace) && find_pair(t, &first, &second))
        told = explain_pair(t, first, second);
    else
        add_general_steps(t, true);
    if (!told)
        add_last_records(t);
}

/* Empty if every recording has its end line. */
static const char *describe_cut_recordings(struct teller *t)
{
    const uint32_t count = t->trace->cut_recordings;
    if (count == 0)
        return "";
    return tell(t,
                "%u %s no end line: the file was cut, or the member has died or still runs. What "
                "the member did after its last record is unknown.",
                count, count == 1 ? "recording has" : "recordings have");
}

void explain_run(struct teller *t)
{
    struct muster_story *s = t->story;
    const struct muster_trace *trace = t->trace;
    const char *verdict = trace->verdict;
    s->mood = MUSTER_MOOD_BAD;
    if (!trace->complete) {
        s->mood = MUSTER_MOOD_PLAIN;
        s->title = "The trace has no end";
        s->why = "The file was cut, or the process that writes it has died or still runs. The "
                 "verdict, and all that came after the last record, are unknown.";
        add_general_steps(t, true);
        add_last_records(t);
    } else if (trace->property) {
        explain_failure(t);
    } else if (strcmp(verdict, "recorded") == 0) {
        s->mood = MUSTER_MOOD_PLAIN;
        s->title = "Recorded on real machines";
        s->why = describe_cut_recordings(t);
        add_general_steps(t, false);
    } else {
        s->mood = MUSTER_MOOD_GOOD;
        s->title = "Passed";
        add_general_steps(t, false);
    }
    if (strcmp(verdict, "expected_failure") == 0) {
        s->mood = MUSTER_MOOD_PLAIN;
        s->title = tell(t, "As the scenario expects: %s", s->title);
    }
    if (!s->topic) /* two leaders at once have nothing to do with recovery */
        add_recovery_steps(t, !trace->complete || trace->property);
    qsort(s->step, s->step_count, sizeof *s->step, compare_steps);
    for (uint32_t i = 0; i < s->step_count; i++) {
        struct muster_told told;
        muster_story_told(s, s->step[i].record, &told);
        s->step[i].lane = s->step[i].unrecorded_at ? MUSTER_LANE_STORE : told.lane;
        s->step[i].is_evidence |= s->step[i].hot && !is_call_hash(t, s->step[i].record);
    }
}
