/* SPDX-License-Identifier: Apache-2.0 */
/* See native_census.h. */
#include "sim/hosts/native/watch/native_census.h"

#include "core/base/crc32c.h"
#include "sim/coverage/event_order.h"
#include "sim/coverage/word_class.h"
#include "sim/judge/programs/damage_signs.h"
#include "sim/judge/question.h"
#include "sim/judge/thresholds.h"
#include "sim/secrets/redaction.h"
#include "sim/supervisor/thread_states.h"
#include "sim/world/world_inside.h"

#include <ctype.h>

#define BURST (100 * MUSTER_MILLISECOND)

void native_census_open(struct native_run *run)
{
    run->census = muster_memory_take(&run->memory, sizeof *run->census);
}

static void beat(const struct native_run *run, struct census_pulse *p, muster_time now)
{
    const muster_dur gap = muster_time_since(now, p->last);
    if (p->last > 0 && gap > p->longest_gap &&
        (!run->saw_fault || p->last >= muster_world_calm_since(run->world)))
        p->longest_gap = gap;
    p->last = now;
}

static muster_time current_mark(const struct native_run *run)
{
    const struct muster_question *q = run->world->question;
    const struct sign_watch *watch = q && muster_topics[q->topic].is_about_signs ? q->data : NULL;
    if (watch && watch->from > 0 && native_now() >= watch->from)
        return watch->from;
    return run->saw_fault ? muster_world_calm_since(run->world) : 0;
}

static void set_mark(struct census_habit *h, muster_time mark)
{
    if (h->mark != mark)
        h->recent = h->recent_bursts = 0;
    h->mark = mark;
}

static void update_leadership(const struct native_run *run, uint32_t node)
{
    struct census_node *x = &run->census->node[node];
    const bool leads = run->leaders.node[node].leads;
    if (x->leads)
        x->led.last = native_now();
    else if (leads)
        beat(run, &x->led, native_now());
    x->leads = leads;
}

static bool matters_less(const struct census_habit *a, const struct census_habit *b)
{
    return a->bursts != b->bursts ? a->bursts < b->bursts : a->pulse.last < b->pulse.last;
}

static struct census_habit *find_or_add(struct census *c, uint32_t node, enum habit_kind kind,
                                        uint32_t hash)
{
    const uint32_t name = hash << 2 | kind;
    const struct census_habit *known = census_find(c, node, name);
    if (known)
        return &c->habit[known - c->habit];
    struct census_habit *place = c->habit;
    if (c->habit_count < CENSUS_HABITS)
        place += c->habit_count++;
    else
        for (struct census_habit *h = c->habit; h < c->habit + CENSUS_HABITS; h++)
            place = matters_less(h, place) ? h : place;
    c->has_forgotten |= place->bursts >= 2;
    *place = (struct census_habit){name, node, kind};
    return place;
}

static bool predates_restart(const struct native_run *run, const struct census_habit *h)
{
    return h->pulse.last < run->node[h->node].incarnations.started;
}

static void count(const struct native_run *run, struct census_habit *h, int thread, muster_time now)
{
    const uint64_t passed = now / CENSUS_WINDOW - h->pulse.last / CENSUS_WINDOW;
    if (passed > 0) {
        h->in_window[1] = passed == 1 ? h->in_window[0] : 0;
        h->in_window[0] = 0;
    }
    h->in_window[0]++;
    set_mark(h, current_mark(run));
    if (h->count == 0 || now >= h->burst + BURST) {
        h->gaps[1] = h->gaps[0];
        h->gaps[0] = h->count > 0 ? now - h->burst : 0;
        h->burst = now;
        h->bursts++;
        h->recent_bursts++;
    }
    if (h->count == 0 || predates_restart(run, h)) {
        h->thread = thread;
        h->has_other_threads = false;
    }
    h->has_other_threads |= h->thread != thread;
    h->count++;
    h->recent++;
    h->count_before_faults += !run->saw_fault;
    beat(run, &h->pulse, now);
}

static void count_call(struct native_run *run, const struct muster_supervisor_event *e)
{
    struct muster_supervisor_request request = e->net.request;
    muster_redact_call(run->scenario->redaction, request.name);
    /* The size of a message drifts with its counters, so all calls that it names are one. */
    const char *text = isdigit((unsigned char)request.name[0]) ? "data" : request.name;
    struct census_habit *h = find_or_add(run->census, (uint32_t)e->node, HABIT_CALL,
                                         muster_crc32c(0, text, strlen(text)));
    if (h->count == 0)
        (void)snprintf(h->text, sizeof h->text, "%s", text);
    count(run, h, e->thread, native_now());
}

void native_census_see(struct native_run *run, const struct muster_supervisor_event *e)
{
    if ((uint32_t)e->node >= run->scenario->members)
        return;
    if (!run->saw_fault)
        run->census->before_faults = native_now();
    update_leadership(run, (uint32_t)e->node);
    if (e->kind == MUSTER_SV_SENT && e->net.asked_at > 0 && e->net.peer != e->node &&
        native_now() >= (muster_time)e->net.asked_at + SILENCE_MIN)
        run->census->node[e->node].streamed = native_now();
    const bool opens = e->kind == MUSTER_SV_OPENED || e->kind == MUSTER_SV_REFUSED;
    const bool calls = e->kind == MUSTER_SV_SENT && e->net.request.name[0];
    if ((!opens && !calls) || e->net.peer == e->node) /* probes come from the node itself */
        return;
    if (opens && !e->net.is_client) {
        run->census->node[e->node].is_server = true;
        return;
    }
    count(run, find_or_add(run->census, (uint32_t)e->node, HABIT_CONTACT, 0), e->thread,
          native_now());
    if (calls)
        count_call(run, e);
}

/* The line with an N for each number or id. */
static void describe_line(struct native_run *run, struct census_habit *h, const char *line)
{
    char *at = muster_memory_copy(&run->memory, line, strlen(line));
    muster_redact_text(run->scenario->redaction, at);
    struct muster_text t = muster_text_in(h->text, sizeof h->text);
    for (size_t left = strlen(at); left > 0;) {
        const struct muster_word word = muster_word_at((const uint8_t *)at, left, false);
        const bool is_data = word.class > MUSTER_WORD_FIXED;
        for (size_t i = 0; i < (is_data ? 1 : word.size); i++)
            muster_text_add(&t, (const char[]){is_data ? 'N' : at[i], 0});
        at += word.size;
        left -= word.size;
    }
}

static void count_trace(const struct native_node *n)
{
    struct census *c = n->run->census;
    struct census_habit *h = find_or_add(c, n->index, HABIT_TRACE, n->now.traces->place);
    if (h->count == 0)
        memcpy(h->text, n->now.traces->error, sizeof h->text);
    count(n->run, h, 0, c->node[n->index].printed);
}

/* Some traces end only with the next line, which may be long in coming. */
static void end_trace(const struct native_node *n)
{
    if (n->now.traces && native_now() >= n->run->census->node[n->index].printed + BURST &&
        stack_trace_end(n->now.traces))
        count_trace(n);
}

void native_census_read(struct native_node *n, const char *line)
{
    struct native_run *run = n->run;
    end_trace(n);
    run->census->node[n->index].printed = native_now();
    if (!n->now.traces)
        n->now.traces = muster_memory_take(&run->memory, sizeof *n->now.traces);
    if (stack_trace_read(n->now.traces, line))
        count_trace(n);
    struct census_habit *h =
        find_or_add(run->census, n->index, HABIT_LINE, muster_wording_of(muster_text_bytes(line)));
    count(run, h, run->event_thread, native_now());
    if (h->bursts == 2 && h->burst == native_now() && !h->text[0])
        describe_line(run, h, line);
}

void native_census_take(const struct native_run *run)
{
    struct census *c = run->census;
    c->now = native_now();
    c->mark = current_mark(run);
    if (muster_supervisor_error())
        return;
    const muster_time old = c->now - muster_time_min(THREAD_AGE, c->now / 2);
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        update_leadership(run, p);
        end_trace(&run->node[p]);
        c->node[p].threads = muster_supervisor_count_spawned((int)p, (int64_t)c->now);
        c->node[p].old_threads = muster_supervisor_count_spawned((int)p, (int64_t)old);
    }
    for (struct census_habit *h = c->habit; h < c->habit + c->habit_count; h++) {
        set_mark(h, c->mark);
        h->thread_ran =
            h->has_other_threads || !h->thread || predates_restart(run, h)
                ? MUSTER_NEVER
                : (muster_time)muster_supervisor_thread_ran((int)h->node, h->thread);
    }
}
