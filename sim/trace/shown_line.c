/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a record for people: see muster_trace_show in trace.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/trace/trace.h"

#include "core/base/text.h"

#include <stdlib.h>

#define CONTEXT 200 /* bytes of data that stay before a difference far behind its start */

struct muster_words muster_trace_words(const struct muster_trace *t)
{
    return (struct muster_words){.members = (const char *const *)t->names,
                                 .member_count = t->name_count,
                                 .actions = (const char *const *)t->actions,
                                 .action_count = t->action_count,
                                 .endpoints = (const char *const *)t->endpoints,
                                 .endpoint_count = t->endpoint_count};
}

static bool is_printable(uint8_t c)
{
    return (c >= ' ' && c <= '~') || c == '\n';
}

/* Whether the bytes have a run of characters that is unlikely to be chance. */
static bool has_text(struct muster_bytes data)
{
    size_t run = 0;
    for (size_t i = 0; i < data.size && run < 8; i++)
        run = is_printable(data.at[i]) ? run + 1 : 0;
    return run == 8 || run == data.size;
}

static void add_pair(struct muster_text *t, const char *key, const char *prefix,
                     struct muster_bytes value)
{
    muster_text_add(t, ",\"");
    muster_text_add(t, key);
    muster_text_add(t, "\":\"");
    muster_text_add(t, prefix);
    for (size_t i = 0; i < value.size; i++) {
        char quoted[MUSTER_LINE_ESCAPED + 16];
        const char *end = muster_line_text(quoted, (struct muster_bytes){value.at + i, 1});
        muster_text_add_bytes(
            t, (struct muster_bytes){(const uint8_t *)quoted + 1, (size_t)(end - quoted) - 2});
    }
    muster_text_add(t, "\"");
}

/* Where the shown part of the data begins. A checksum at the start differs with any other byte, so
 * the first difference in readable text counts. */
static size_t start_of_data(struct muster_bytes data, const struct muster_record *other)
{
    for (size_t i = 0; other && i < data.size; i++) {
        const size_t rest = data.size - i;
        if ((i >= other->data.size || data.at[i] != other->data.at[i]) &&
            has_text((struct muster_bytes){data.at + i, rest < 16 ? rest : 16}) &&
            (i >= 16 || rest < 2 * CONTEXT))
            return i > 2 * CONTEXT ? i - CONTEXT : 0;
    }
    return 0;
}

void muster_trace_show(char *line, size_t size, const struct muster_trace *trace,
                       const struct muster_record *r, const struct muster_record *other)
{
    const struct muster_event_type *type = muster_event_type(r->kind);
    const struct muster_words words = muster_trace_words(trace);
    const size_t start = type->form == MUSTER_DATA_FLAT ? 0 : start_of_data(r->data, other);
    const bool is_text = r->data.size > 0 && (start > 0 || (type->form == MUSTER_DATA_BYTES &&
                                                            has_text(r->data)));
    const char *word[4];
    struct muster_record rest = *r; /* a line leaves out zeros and empty data */
    for (uint32_t i = 0; i < 4; i++) {
        word[i] = type->arg[i][0] ? muster_word_of(r, type->arg[i], r->arg[i], &words) : NULL;
        rest.arg[i] = word[i] ? 0 : r->arg[i];
    }
    rest.data.size = is_text ? 0 : r->data.size;
    const char *name = r->process == MUSTER_NOBODY ? NULL : trace->names[r->process];
    const size_t length =
        muster_trace_line(line, size, &rest, name, (const char *const *)trace->notes);
    if (length == 0 || length >= size)
        return;
    struct muster_text t = muster_text_in(line + length - 1, size - length + 1); /* at the brace */
    for (uint32_t i = 0; i < 4; i++) {
        char key[32];
        muster_line_argument(type, i, key, sizeof key);
        if (word[i])
            add_pair(&t, key, "", muster_text_bytes(word[i]));
    }
    if (is_text)
        add_pair(&t, "data", start > 0 ? "…" : "",
                 (struct muster_bytes){r->data.at + start, r->data.size - start});
    muster_text_add(&t, "}");
}
