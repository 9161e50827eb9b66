/* SPDX-License-Identifier: Apache-2.0 */
/* A wrapped library that does what the commands of a scenario say, for the tests of the kit. A
 * command is steps with a ';' between them; a step is a word and numbers. */
#include "wrap/raft_properties.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define NUMBERS 16

enum { STARTED = MUSTER_RAFT_NOTES_END, SAID, GOT, CALLED };

struct puppet {
    uint64_t label[8]; /* arguments of callbacks */
    void *kept;
    struct muster_raft_observer observer;
    struct muster_raft_status status;
    uint64_t term[NUMBERS], data[NUMBERS]; /* of the log, from 1 */
};

/* What a library should not have. */
static volatile uint64_t puppet__counter;

static uint8_t *pattern(size_t size)
{
    uint8_t *bytes = muster_wrap_malloc(size);
    for (size_t i = 0; i < size; i++)
        bytes[i] = (uint8_t)(i % 251);
    return bytes;
}

static bool is_pattern(struct muster_bytes bytes)
{
    size_t i = 0;
    while (i < bytes.size && bytes.at[i] == i % 251)
        i++;
    return i == bytes.size;
}

static void on_callback(void *label)
{
    muster_wrap_note(CALLED, *(uint64_t *)label, 0, 0, 0);
}

static void *label_of(struct puppet *p, uint64_t number)
{
    p->label[number] = number;
    return &p->label[number];
}

/* Allocate, resize and free at random, and check that no block touches another. */
static void churn(uint64_t rounds)
{
    uint8_t *block[32] = {NULL};
    size_t size[32] = {0};
    for (uint64_t round = 0; round < rounds; round++) {
        const uint64_t i = muster_wrap_random(0, 31);
        const size_t wanted = muster_wrap_random(0, 3000), alignment = (size_t)1 << round % 10;
        for (size_t k = 0; k < size[i]; k++)
            assert(block[i][k] == i + 1);
        if (round % 3 == 0) {
            block[i] = muster_wrap_realloc(block[i], wanted);
            assert(size[i] == 0 || wanted == 0 || block[i][0] == i + 1);
        } else {
            muster_wrap_free(block[i]);
            block[i] = round % 3 == 1 ? muster_wrap_calloc(wanted, 1)
                                      : muster_wrap_aligned_alloc(alignment, wanted);
            assert(round % 3 == 1 ? wanted == 0 || block[i][wanted - 1] == 0
                                  : (uintptr_t)block[i] % alignment == 0);
        }
        assert((uintptr_t)block[i] % 16 == 0);
        memset(block[i], (int)i + 1, size[i] = wanted);
    }
    for (size_t i = 0; i < 32; i++)
        muster_wrap_free(block[i]);
    assert(!muster_wrap_calloc(SIZE_MAX, 2) && !muster_wrap_aligned_alloc(24, 1));
    assert(strcmp(muster_wrap_strdup("text"), "text") == 0);
}

static bool step_memory(struct puppet *p, const char *word, const uint64_t *n)
{
    if (strcmp(word, "churn") == 0)
        churn(n[0]);
    else if (strcmp(word, "take") == 0)
        p->kept = muster_wrap_malloc(n[0]);
    else if (strcmp(word, "free") == 0)
        muster_wrap_free(p->kept);
    else if (strcmp(word, "malloc") == 0)
        p->kept = malloc(n[0]);
    else if (strcmp(word, "give_back") == 0)
        free(p->kept);
    else if (strcmp(word, "count") == 0)
        puppet__counter = puppet__counter + 1;
    else
        return false;
    return true;
}

static struct muster_raft_entry entry_at(void *state, uint64_t index)
{
    const struct puppet *p = state;
    assert(index > p->status.snapshot_index && index <= p->status.last);
    return (struct muster_raft_entry){p->term[index], {(const uint8_t *)&p->data[index], 8}};
}

/* In `log` an entry is its term; 10 more is the same term with other data. */
static bool step_raft(struct puppet *p, const char *word, const uint64_t *n)
{
    struct muster_raft_status *s = &p->status;
    if (strcmp(word, "term") == 0) {
        s->term = n[0], s->vote = n[1], s->leads = n[2];
    } else if (strcmp(word, "log") == 0) {
        for (s->last = 0; n[s->last] != 0; s->last++)
            p->term[s->last + 1] = n[s->last] % 10, p->data[s->last + 1] = n[s->last];
        s->stored = s->last;
    } else if (strcmp(word, "snapshot") == 0) {
        s->snapshot_index = n[0], s->snapshot_term = n[1];
        s->last = s->last > n[0] ? s->last : n[0];
    } else if (strcmp(word, "commit") == 0) {
        s->committed = s->applied = n[0], s->digest = n[1];
    } else {
        return false;
    }
    s->entry = entry_at;
    return true;
}

static void step(struct puppet *p, const char *word, const uint64_t *n)
{
    uint8_t *bytes = strcmp(word, "send") == 0 || strcmp(word, "write") == 0 ? pattern(n[1]) : NULL;
    if (strcmp(word, "send") == 0)
        for (uint64_t i = 0; i <= n[2]; i++)
            muster_wrap_send((uint32_t)n[0], i, bytes, n[1]);
    else if (strcmp(word, "write") == 0)
        muster_wrap_write((uint32_t)n[0], 0, bytes, n[1]);
    else if (strcmp(word, "say") == 0)
        muster_wrap_note(SAID, n[0], 0, 0, 0);
    else if (strcmp(word, "sync") == 0)
        muster_wrap_sync((uint32_t)n[0]);
    else if (strcmp(word, "sync_then") == 0)
        muster_wrap_sync_then(0, on_callback, label_of(p, n[0]));
    else if (strcmp(word, "after") == 0)
        muster_wrap_after(n[1] * MUSTER_MILLISECOND, on_callback, label_of(p, n[0]));
    else if (strcmp(word, "every") == 0)
        muster_wrap_every(n[1] * MUSTER_MILLISECOND, on_callback, label_of(p, n[0]));
    else if (strcmp(word, "cancel") == 0)
        muster_wrap_cancel(on_callback, label_of(p, n[0]));
    else if (strcmp(word, "exit") == 0)
        muster_wrap_exit((int)n[0]);
    else if (strcmp(word, "fail") == 0)
        muster_wrap_fail("out of %s", "luck");
    else if (!step_memory(p, word, n) && !step_raft(p, word, n))
        muster_wrap_setting(word);
    muster_wrap_free(bytes);
}

/* Takes ownership of the text. "later S" delays the remaining steps by S seconds. */
static void run_steps(void *text)
{
    char *rest = NULL;
    for (char *one = strtok_r(text, ";", &rest); one; one = strtok_r(NULL, ";", &rest)) {
        uint64_t n[NUMBERS] = {0};
        char *numbers = NULL;
        const char *word = strtok_r(one, " ", &numbers);
        for (size_t i = 0; i + 1 < NUMBERS; i++)
            n[i] = strtoull(numbers, &numbers, 10);
        if (strcmp(word, "later") == 0) {
            muster_wrap_after(n[0] * MUSTER_SECOND, run_steps, muster_wrap_strdup(rest));
            break;
        }
        step(muster_wrap_state(), word, n);
    }
    muster_wrap_free(text);
}

static void on_input(void *state, const struct muster_input *in)
{
    (void)state;
    if (in->kind == MUSTER_IN_COMMAND && in->command.verb == MUSTER_VERB_CUSTOM)
        run_steps(memcpy(muster_wrap_calloc(1, in->data.size + 1), in->data.at, in->data.size));
}

static void on_message(void *state, uint32_t from, uint64_t type, struct muster_bytes data)
{
    (void)state;
    muster_wrap_note(GOT, type, data.size, is_pattern(data), from);
}

static void start(void *state)
{
    (void)state;
    muster_wrap_note(STARTED, muster_wrap_file(0).size, is_pattern(muster_wrap_file(0)),
                     muster_wrap_file(6).size, 0);
    if (muster_wrap_setting("batch") > 40 && muster_wrap_setting("eager"))
        abort();
}

/* A member is a Raft from its first step of that kind on. */
static void observe(void *state)
{
    struct puppet *p = state;
    if (p->status.entry)
        muster_raft_observe(&p->observer, &p->status);
}

int main(int argc, char **argv)
{
    static const struct muster_wrap_setting settings[] = {
        {"batch", MUSTER_WRAP_NUMBER, 4, 1, 64},
        {"eager", MUSTER_WRAP_BOOLEAN, false},
        {"patience", MUSTER_WRAP_DURATION, MUSTER_SECOND},
        {NULL},
    };
    static const char *const notes[] = {
        MUSTER_RAFT_NOTE_NAMES, "begun", "said", "got", "called", NULL};
    static const struct muster_wrapped puppet = {.name = "puppet",
                                                 .state_size = sizeof(struct puppet),
                                                 .settings = settings,
                                                 .start = start,
                                                 .message = on_message,
                                                 .input = on_input,
                                                 .observe = observe,
                                                 .note_names = notes};
    return muster_wrap_main(argc, argv, &puppet, muster_raft_properties);
}
