/* SPDX-License-Identifier: Apache-2.0 */
/* The event loop of a wrapped member.
 *
 * Inputs go into an inbox, the library's effects into an outbox. The library is called only when
 * the outbox is empty. The outbox drains into the effects of a call until they are full, or up to a
 * blocking sync; the rest follows in the next call, or when the sync has ended. */
#include "config/yaml/memory.h"
#include "sim/hosts/library/wrapped_member.h"

#include <assert.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Calls of the library for one input. After so many the world gets a turn, and can tell a livelock.
 */
#define CALLS_MAX 64
/* Datagrams that wait may fill this part of the heap. More are dropped, as by a socket. */
#define INBOX_SHARE 4

/* malloc and exit have no argument for a context, so the member whose code runs is kept here. Both
 * are null between two inputs: no state of a run lives in them. */
static struct wrap_member *current;
static jmp_buf *exit_target;

void wrap_abort(const char *format, ...)
{
    char text[256];
    va_list ap;
    va_start(ap, format);
    vsnprintf(text, sizeof text, format, ap);
    va_end(ap);
    fprintf(stderr, "%s: %s\n", current ? current->place.names[current->place.index] : "muster",
            text);
    abort();
}

struct wrap_member *wrap_current(void)
{
    if (!current)
        wrap_abort("a function of wrap/wrap.h was called while no member runs; create the "
                   "library's objects in 'start'");
    return current;
}

void *muster_wrap_state(void)
{
    return wrap_current()->state;
}

const struct muster_place *muster_wrap_place(void)
{
    return &wrap_current()->place;
}

muster_time muster_wrap_now(void)
{
    return wrap_current()->now;
}

uint64_t muster_wrap_random(uint64_t low, uint64_t high)
{
    struct muster_random *r = &wrap_current()->random;
    return low == 0 && high == UINT64_MAX ? muster_random_next(r)
                                          : muster_random_between(r, low, high);
}

/* ---- effects ---- */

void wrap_enqueue(const struct muster_effect *effect)
{
    struct wrap_item *item = wrap_item_new(effect->data);
    item->effect = *effect;
    item->effect.data.at = effect->data.size > 0 ? item->bytes : NULL;
    wrap_queue_add(&wrap_current()->outbox, item);
}

void muster_wrap_put(const struct muster_effect *effect)
{
    if (effect->kind == MUSTER_OUT_DISK)
        wrap_abort("muster_wrap_put takes no disk operation; use muster_wrap_write and _sync");
    if (effect->kind == MUSTER_OUT_NOTE && effect->note == MUSTER_NOTE_STOPPED)
        wrap_abort("muster_wrap_put takes no note 'stopped'; use muster_wrap_exit");
    wrap_enqueue(effect);
}

void muster_wrap_note(uint16_t note, uint64_t a, uint64_t b, uint64_t c, uint64_t d)
{
    muster_wrap_put(
        &(struct muster_effect){.kind = MUSTER_OUT_NOTE, .note = note, .arg = {a, b, c, d}});
}

void muster_wrap_report(const char *format, ...)
{
    char *text;
    va_list ap;
    va_start(ap, format);
    const int size = vasprintf(&text, format, ap);
    va_end(ap);
    if (size < 0)
        muster_memory_short();
    muster_wrap_put(&(struct muster_effect){.kind = MUSTER_OUT_NOTE,
                                            .note = MUSTER_NOTE_OP_REPORTED,
                                            .data = {(const uint8_t *)text, (size_t)size}});
    free(text);
}

/* The bytes of an effect stay in the heap until the next call, so they need no room in *out. */
static void drain_outbox(struct wrap_member *m, struct muster_effects *out)
{
    while (m->outbox.first && !m->blocked && out->count < MUSTER_EFFECTS_MAX) {
        struct wrap_item *item = wrap_queue_take(&m->outbox);
        *muster_effects_add(out, item->effect.kind) = item->effect;
        m->blocked = item->effect.kind == MUSTER_OUT_DISK && item->effect.tag == WRAP_BLOCKING;
        wrap_queue_add(&m->handed, item);
    }
}

/* ---- exit ---- */

static void enqueue_exit(struct wrap_member *m, bool restarts, const char *reason)
{
    m->exiting = true;
    wrap_enqueue(&(struct muster_effect){.kind = MUSTER_OUT_NOTE,
                                         .note = MUSTER_NOTE_STOPPED,
                                         .arg = {restarts ? m->config->restart_after : 0},
                                         .data = {(const uint8_t *)reason, strlen(reason)}});
}

void wrap_die(struct wrap_member *m, const char *reason)
{
    wrap_queue_free(&m->outbox);
    m->blocked = false;
    enqueue_exit(m, true, reason);
}

static _Noreturn void exit_library(bool restarts, const char *reason)
{
    enqueue_exit(wrap_current(), restarts, reason);
    assert(exit_target);
    longjmp(*exit_target, 1);
}

void muster_wrap_exit(int status)
{
    char reason[32];
    snprintf(reason, sizeof reason, "exit status %d", status);
    exit_library(status != 0, reason);
}

void muster_wrap_fail(const char *format, ...)
{
    char reason[200];
    va_list ap;
    va_start(ap, format);
    vsnprintf(reason, sizeof reason, format, ap);
    va_end(ap);
    exit_library(true, reason);
}

/* ---- inputs ---- */

static void enqueue_input(struct wrap_member *m, const struct muster_input *in)
{
    if (in->kind == MUSTER_IN_MESSAGE) {
        if (m->inbox_bytes > m->config->memory_kib * 1024 / INBOX_SHARE)
            return;
        m->inbox_bytes += sizeof(struct wrap_item) + in->data.size;
    }
    struct wrap_item *item = wrap_item_new(in->data);
    item->input = *in;
    item->input.data.at = item->bytes;
    wrap_queue_add(&m->inbox, item);
}

static void deliver_input(struct wrap_member *m, struct muster_input *in)
{
    const struct muster_wrapped *library = m->config->library;
    in->now = m->now;
    if (in->kind == MUSTER_IN_MESSAGE) {
        m->inbox_bytes -= sizeof(struct wrap_item) + in->data.size;
        wrap_message_deliver(m, in);
    } else if (library->input) {
        library->input(m->state, in);
    }
    if (in->kind == MUSTER_IN_COMMAND && in->command.verb == MUSTER_VERB_SHUTDOWN)
        exit_library(false, "");
}

/* When the library has something to do next; 0: now. */
static muster_time next_call(const struct wrap_member *m)
{
    if (m->exiting || m->unread > 0)
        return MUSTER_NEVER;
    if (!m->started || m->inbox.first)
        return 0;
    return m->timers.first ? m->timers.first->due : MUSTER_NEVER;
}

static void call_next(struct wrap_member *m)
{
    const struct muster_wrapped *library = m->config->library;
    if (!m->started) {
        m->started = true;
        library->start(m->state);
    } else if (m->inbox.first) {
        struct wrap_item *item = wrap_queue_take(&m->inbox);
        if (item->callback)
            item->callback(item->arg);
        else
            deliver_input(m, &item->input);
        muster_wrap_free(item);
    } else {
        wrap_timer_fire(m);
    }
    if (library->observe)
        library->observe(m->state);
}

/* Returns also if the library exits. */
static void call_library(struct wrap_member *m)
{
    jmp_buf target;
    exit_target = &target;
    if (setjmp(target) == 0)
        call_next(m);
    exit_target = NULL;
}

void wrap_handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct wrap_member *m = self;
    assert(!current);
    current = m;
    m->now = in->now;
    wrap_queue_free(&m->handed);
    if (in->kind == MUSTER_IN_START) {
        m->random.state = in->start.seed;
        m->message_id = in->start.incarnation_low;
        wrap_files_read(m);
    } else if (in->kind == MUSTER_IN_DISK) {
        wrap_files_on_disk(m, in);
    } else if (in->kind != MUSTER_IN_TIMER && !m->exiting) {
        enqueue_input(m, in);
    }
    drain_outbox(m, out);
    for (uint32_t calls = 0;
         calls < CALLS_MAX && !m->blocked && !m->outbox.first && next_call(m) <= m->now; calls++) {
        call_library(m);
        drain_outbox(m, out);
    }
    current = NULL;
}

muster_time wrap_deadline(const void *self)
{
    const struct wrap_member *m = self;
    if (m->blocked)
        return MUSTER_NEVER;
    return m->outbox.first ? 0 : next_call(m);
}
