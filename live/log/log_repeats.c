/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a lasting trouble from filling the log: see log_repeats.h. */
#include "live/log/log_repeats.h"

#include "config/process.h"
#include "live/port_memory.h"

#include <string.h>

enum role {
    TROUBLE,
    END,     /* the troubles of its topic are over */
    SUCCESS, /* the same, and never held: the next lines of the topic are news again */
};

/* Events that come again and again while something is wrong. topic: null if lines belong together
 * by their text. Changes of the leadership and answers to an operator are not among them. */
static const struct rule {
    const char *event;
    enum role role;
    const char *topic;
} rules[] = {
    {"store_disconnected", TROUBLE, "connection"},
    {"store_refused", TROUBLE, "connection"},
    {"store_auth_refused", TROUBLE, "connection"},
    {"store_connected", END, "connection"},
    {"store_secret_unusable", TROUBLE, NULL},
    {"store_error", TROUBLE, NULL},
    {"store_error_over", END, NULL},
    {"disk_failed", TROUBLE, NULL},
    {"disk_recovered", END, NULL},
    {"history_notes_lost", TROUBLE, NULL},
    {"health_unknown", TROUBLE, "health"},
    {"health_known", END, "health"},
    {"action_not_started", TROUBLE, "action"},
    {"action_not_done", TROUBLE, "action"},
    {"work_refused", TROUBLE, NULL},
    {"stalled", TROUBLE, "stall"},
    /* A member without a majority tries to lead again and again. */
    {"campaign", TROUBLE, "election"},
    {"acquired", TROUBLE, "election"},
    {"promised", TROUBLE, "election"},
    {"attempt_released", TROUBLE, "election"},
    {"released", TROUBLE, "election"},
    {"zombie_released", TROUBLE, "election"},
    {"promise_failed", TROUBLE, "promise"},
    {"leader_elected", SUCCESS, "election"},
    {"consensus_applied", SUCCESS, "election"},
};

static const struct rule *rule_for(const char *event)
{
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        if (strcmp(rules[i].event, event) == 0)
            return &rules[i];
    return NULL;
}

/* Leaves out "(intent 17, attempt 2)": each run of a command that keeps failing has another. */
static uint64_t hash_of(const char *word, struct muster_bytes text)
{
    static const char run[] = "(intent ";
    struct muster_digest d = {0};
    const uint8_t *begin = text.size > 0 ? memmem(text.at, text.size, run, strlen(run)) : NULL;
    const size_t before = begin ? (size_t)(begin - text.at) : text.size;
    const uint8_t *end = begin ? memchr(begin, ')', text.size - before) : NULL;
    muster_digest_bytes(&d, word, strlen(word));
    muster_digest_bytes(&d, text.at, before);
    if (end)
        muster_digest_bytes(&d, end, text.size - (size_t)(end - text.at));
    return d.hash;
}

/* ---- places ---- */

static void drop_held(struct muster_log_repeat *one)
{
    free(one->held);
    one->held = NULL;
    one->count = 0;
}

static void write_line(struct muster_log_repeats *r, struct muster_log_repeat *one, muster_time now,
                       const char *line, uint64_t count)
{
    r->write(r->cookie, line, count);
    drop_held(one);
    one->written = ++r->lines;
    one->quiet_until = muster_time_add(now, MUSTER_LOG_REPEAT_EVERY);
}

static void hold_line(struct muster_log_repeat *one, const char *line)
{
    free(one->held);
    one->held = memcpy(live_alloc(strlen(line) + 1), line, strlen(line) + 1);
    one->count++;
}

/* The place of a line. A new one takes that of the line that was written longest ago. */
static struct muster_log_repeat *place_of(struct muster_log_repeats *r, muster_time now,
                                          uint64_t key)
{
    struct muster_log_repeat *oldest = &r->at[0];
    for (uint32_t i = 0; i < MUSTER_LOG_REPEATS_MAX; i++) {
        if (r->at[i].written > 0 && r->at[i].key == key)
            return &r->at[i];
        if (r->at[i].written < oldest->written)
            oldest = &r->at[i];
    }
    if (oldest->held)
        write_line(r, oldest, now, oldest->held, oldest->count);
    *oldest = (struct muster_log_repeat){.key = key};
    return oldest;
}

/* ---- topics ---- */

static void drop_held_of(struct muster_log_repeats *r, uint64_t topic, bool ends)
{
    for (uint32_t i = 0; i < MUSTER_LOG_REPEATS_MAX; i++)
        if (r->at[i].topic == topic && r->at[i].is_end == ends)
            drop_held(&r->at[i]);
}

static void forget_topic(struct muster_log_repeats *r, uint64_t topic)
{
    drop_held_of(r, topic, false);
    for (uint32_t i = 0; i < MUSTER_LOG_REPEATS_MAX; i++)
        if (r->at[i].topic == topic)
            r->at[i] = (struct muster_log_repeat){0};
}

/* True if the log last said that the trouble was over, and has not told that it came back. */
static bool is_hidden(const struct muster_log_repeats *r, uint64_t topic)
{
    const struct muster_log_repeat *last = NULL;
    bool has_held_trouble = false;
    for (uint32_t i = 0; i < MUSTER_LOG_REPEATS_MAX; i++) {
        const struct muster_log_repeat *one = &r->at[i];
        if (one->topic != topic || one->written == 0)
            continue;
        has_held_trouble = has_held_trouble || (one->held && !one->is_end);
        last = !last || one->written > last->written ? one : last;
    }
    return has_held_trouble && last->is_end;
}

void muster_log_repeats_add(struct muster_log_repeats *r, muster_time now, const char *event,
                            struct muster_bytes text, const char *line)
{
    const struct rule *rule = rule_for(event);
    if (!rule) {
        r->write(r->cookie, line, 0);
        return;
    }
    const uint64_t topic =
        rule->topic ? hash_of(rule->topic, (struct muster_bytes){0}) : hash_of("", text);
    if (rule->role == SUCCESS) {
        forget_topic(r, topic);
        r->write(r->cookie, line, 0);
        return;
    }
    struct muster_log_repeat *one = place_of(r, now, hash_of(event, text));
    one->topic = topic;
    one->is_end = rule->role == END;
    const bool waits =
        one->is_end ? one->written > 0 && is_hidden(r, topic) : now < one->quiet_until;
    if (!one->is_end || !waits) /* the held lines of the other kind are not true any more */
        drop_held_of(r, topic, !one->is_end);
    if (waits)
        hold_line(one, line);
    else
        write_line(r, one, now, line, one->count > 0 ? one->count + 1 : 0);
}

/* ---- time ---- */

muster_time muster_log_repeats_deadline(const struct muster_log_repeats *r)
{
    muster_time due = MUSTER_NEVER;
    for (uint32_t i = 0; i < MUSTER_LOG_REPEATS_MAX; i++)
        if (r->at[i].held && !r->at[i].is_end)
            due = muster_time_min(due, r->at[i].quiet_until);
    return due;
}

/* A held end came after every held trouble of its topic, so it has the last word. */
static void write_held_ends(struct muster_log_repeats *r, muster_time now, uint64_t topic)
{
    for (uint32_t i = 0; i < MUSTER_LOG_REPEATS_MAX; i++) {
        struct muster_log_repeat *one = &r->at[i];
        if (one->topic != topic || !one->is_end || !one->held)
            continue;
        write_line(r, one, now, one->held, one->count);
        drop_held_of(r, topic, false);
    }
}

void muster_log_repeats_flush(struct muster_log_repeats *r, muster_time now)
{
    for (uint32_t i = 0; i < MUSTER_LOG_REPEATS_MAX; i++) {
        struct muster_log_repeat *one = &r->at[i];
        if (!one->held || one->is_end || now < one->quiet_until)
            continue;
        write_line(r, one, now, one->held, one->count);
        write_held_ends(r, now, one->topic);
    }
    for (uint32_t i = 0; now == MUSTER_NEVER && i < MUSTER_LOG_REPEATS_MAX; i++)
        drop_held(&r->at[i]);
}
