/* SPDX-License-Identifier: Apache-2.0 */
/* See sim/operation.h. */
#include "sim/operation.h"

#include "core/base/text.h"
#include "core/notes.h"
#include "sim/history/notation.h"

bool muster_operation_read(const struct muster_input *in, struct muster_operation *ret)
{
    if (in->kind != MUSTER_IN_COMMAND || in->command.verb != MUSTER_VERB_OPERATION)
        return false;
    struct muster_notation n = muster_notation_open(in->data);
    const bool valid = muster_notation_map(&n) && n.field[MUSTER_OP_F] && n.field[MUSTER_OP_VALUE];
    if (valid) {
        const char *key = n.field[MUSTER_OP_KEY];
        struct muster_bytes pair[2];
        *ret = (struct muster_operation){.id = in->tag};
        snprintf(ret->f, sizeof ret->f, "%s", n.field[MUSTER_OP_F]);
        if (key && strncmp(key, "\"k", 2) == 0)
            ret->key = strtoull(key + 2, NULL, 10);
        if (muster_notation_pair(n.field[MUSTER_OP_VALUE], pair))
            (void)muster_text_parse_u64(pair[0], &ret->expected);
        else
            pair[1] = muster_text_bytes(n.field[MUSTER_OP_VALUE]);
        (void)muster_text_parse_u64(pair[1], &ret->value);
    }
    muster_notation_close(&n);
    return valid;
}

void muster_operation_report(struct muster_effects *out, const char *format, ...)
{
    char text[MUSTER_EFFECTS_ROOM];
    va_list ap;
    va_start(ap, format);
    const int size = vsnprintf(text, sizeof text, format, ap);
    va_end(ap);
    assert(size >= 0 && (size_t)size < sizeof text);
    muster_put_note_text(out, MUSTER_NOTE_OP_REPORTED, text, 0);
}
