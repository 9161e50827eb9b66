/* SPDX-License-Identifier: Apache-2.0 */
/* A history file of any bytes: its values are canonical JSON, and every model gives a verdict. */
#include "sim/history/notation.h"
#include "sim/history/operations.h"
#include "sim/operation.h"
#include "tests/fuzz/fuzz_target.h"

#include <jansson.h>

static void check_value(const char *value)
{
    struct muster_notation n = muster_notation_open(muster_text_bytes(value));
    json_error_t error;
    json_t *parsed = json_loads(value, JSON_DECODE_ANY | JSON_ALLOW_NUL, &error);
    assert(parsed || json_error_code(&error) == json_error_numeric_overflow ||
           json_error_code(&error) == json_error_null_byte_in_key); /* limits of jansson */
    json_decref(parsed);
    const bool rereads = muster_notation_value(&n);
    assert(rereads && muster_notation_peek(&n) < 0);
    assert(strcmp(n.field[MUSTER_OP_VALUE], value) == 0);
    muster_notation_close(&n);
}

static void check_model(struct muster_bytes text, enum muster_model_kind kind)
{
    const struct muster_model model = {
        kind,
        NULL,
        "return {step = function(s, op) return s ~= op.result, op.value end}",
        "model.lua",
        .steps = 500,
        .memory_mib = 1,
        .isolation = text.size % (MUSTER_STRICT_SERIALIZABLE + 1)};
    struct muster_memory memory = {0};
    struct muster_op_history h;
    uint32_t line;
    const char *error = muster_history_parse(text, kind, &memory, &h, &line);
    assert(line >= 1 && line <= text.size + 1);
    for (uint32_t i = 0; !error && kind == MUSTER_MODEL_NONE && i < h.count; i++)
        check_value(h.op[i].result ? h.op[i].result : h.op[i].value);
    for (enum muster_history_rule rule = 0; !error && rule < MUSTER_HISTORY_RULES; rule++) {
        if (!muster_model_has_rule(kind, rule))
            continue;
        const struct muster_history_result r = muster_history_check(&h, &model, rule);
        assert((r.verdict == MUSTER_HISTORY_VIOLATED) == (r.culprit && r.conflicts > 0));
    }
    muster_memory_free(&memory);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct muster_input in = {.kind = MUSTER_IN_COMMAND,
                                    .command = {MUSTER_VERB_OPERATION},
                                    .data = {data, size}};
    struct muster_operation op;
    (void)muster_operation_read(&in, &op);
    for (enum muster_model_kind kind = 0; kind <= MUSTER_MODEL_NONE; kind++)
        check_model(in.data, kind);
    return 0;
}
