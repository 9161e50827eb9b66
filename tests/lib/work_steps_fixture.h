/* SPDX-License-Identifier: Apache-2.0 */
/* Single steps on the bench of work_fixture.h, and questions about the effects of one input. */
#ifndef MUSTER_TESTS_LIB_WORK_STEPS_FIXTURE_H
#define MUSTER_TESTS_LIB_WORK_STEPS_FIXTURE_H

#include "tests/lib/work_fixture.h"

#define POLL_EVERY      S(2)
#define REQUEST_TIMEOUT S(3)
#define VOTE_TTL        S(23)
#define FOREIGN_INTENT  (MUSTER_WORK_INTENTS | 7) /* of `give` */

static inline void restart(void)
{
    start(b->work->life + 0x100);
    settle();
}

/* A bench whose times differ from each other. */
static inline int timed_bench(void **state)
{
    open_bench(state);
    b->config.poll_every = POLL_EVERY;
    b->config.request_timeout = REQUEST_TIMEOUT;
    b->config.vote_ttl = VOTE_TTL;
    start(LIFE(0));
    settle();
    return 0;
}

/* ---- steps ---- */

/* A timer. What the member asks for is answered, but the answers are not delivered. */
static inline void timer_after(muster_dur length)
{
    b->now += length;
    struct muster_work_turn t = begin_turn();
    end_turn(&t);
}

/* The input that has `older` others before it. */
static inline struct pending *waiting_input(uint32_t older)
{
    assert_true(older < b->waiting);
    return &b->pending[(b->first + older) % 16];
}

/* Deliver until the member has sent a change. Its reply waits then, and that of the next read. */
static inline void deliver_until_change(void)
{
    for (const uint32_t calls = b->calls; b->calls == calls;)
        deliver();
    assert_int_equal(b->waiting, 2);
}

/* Replace a reply by an array of texts, or by an error. */
static inline void reply_with_array(struct pending *p, uint32_t count, const char *const *texts)
{
    struct muster_flat_writer f = muster_flat_writer_in(p->data, sizeof p->data);
    muster_flat_array(&f, count);
    for (uint32_t i = 0; i < count; i++)
        muster_flat_text(&f, MUSTER_FLAT_BULK, texts[i]);
    p->size = f.used;
}

static inline void reply_with_error(struct pending *p, const char *text)
{
    struct muster_flat_writer f = muster_flat_writer_in(p->data, sizeof p->data);
    muster_flat_text(&f, MUSTER_FLAT_ERROR, text);
    p->size = f.used;
}

/* Another member replaces the changing part of a record on the board. */
static inline void set_head(const char *id, const char *head)
{
    char text[MUSTER_WORK_RECORD_MAX];
    const char *rest = strchr(shown(id), ';');
    assert_non_null(rest);
    snprintf(text, sizeof text, "%s%s", head, rest);
    put(id, text);
}

/* The same for the item "a", and n1 hears of it. */
static inline void show(const char *head)
{
    set_head("a", head);
    push("I 1 -");
}

/* Put the item "f<i>" of n2 on the board. */
static inline void put_foreign(uint32_t i, const char *head)
{
    char id[16], rest[32];
    snprintf(id, sizeof id, "f%u", i);
    snprintf(rest, sizeof rest, "n2 n %s x", id);
    put(id, text_with_intent(head, MUSTER_WORK_INTENTS | (100 + i), rest));
}

/* Submit the items "i0", "i1", … one after the other. */
static inline void offer_several(uint32_t count)
{
    char text[32];
    for (uint32_t i = 0; i < count; i++) {
        snprintf(text, sizeof text, "id=i%u action=x", i);
        submit(text);
        settle();
    }
}

/* ---- questions ---- */

/* The first effect of a kind that the last input had; fails when there is none. */
static inline const struct muster_effect *last_effect(uint16_t kind)
{
    for (uint32_t i = 0; i < out.count; i++)
        if (out.at[i].kind == kind)
            return &out.at[i];
    fail_msg("no effect %u", kind);
    return NULL;
}

static inline muster_time deadline(void)
{
    return muster_work_deadline(b->work, &b->standing);
}

static inline const char *description(void)
{
    static char room[64];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_work_describe(b->work, &t);
    return room;
}

/* Assert the text and the numbers of the newest note of a kind; numbers left out are 0. */
#define assert_noted(kind, text_, ...)                                                             \
    do {                                                                                           \
        const uint64_t numbers_[4] = {__VA_ARGS__};                                                \
        for (int i_ = 0; i_ < 4; i_++)                                                             \
            assert_int_equal(noted(NOTE(kind))->arg[i_], numbers_[i_]);                            \
        assert_string_equal(noted(NOTE(kind))->text, text_);                                       \
    } while (0)

#define assert_shown(id, head)                                                                     \
    do {                                                                                           \
        if (!begins(shown(id), head))                                                              \
            fail_msg("the board shows '%s', not '%s'", shown(id), head);                           \
    } while (0)

#endif
