/* SPDX-License-Identifier: Apache-2.0 */
/* A program's part in a workload: operations on its standard input, results on its output. */
#include "sim/hosts/native/native_run.h"

#include "sim/history/op_recorder.h"
#include "sim/history/operations.h"
#include "sim/history/workload.h"

#include <inttypes.h>
#include <jansson.h>

json_t *native_parse_json(const char *line, json_error_t *error)
{
    json_t *value = json_loads(line, JSON_ALLOW_NUL, error);
    if (value || json_error_code(error) != json_error_numeric_overflow)
        return value;
    return json_loads(line, JSON_ALLOW_NUL | JSON_DECODE_INT_AS_REAL, error);
}

void native_write_line(struct native_node *n, struct muster_bytes line)
{
    /* If the program has closed its input, operations time out. */
    if (muster_supervisor_input((int)n->index, n->now.program, line.at, line.size))
        (void)muster_supervisor_input((int)n->index, n->now.program, "\n", 1);
}

void native_report(struct native_node *n, const char *line)
{
    muster_outside_advance(n->run->world, native_now());
    muster_history_report(n->run->world, n->index, muster_text_bytes(line), 0);
}

static void deliver_operation(struct native_node *n, const struct muster_input *in)
{
    char refusal[96];
    if (!n->now.is_ready) {
        (void)snprintf(refusal, sizeof refusal,
                       "{\"id\":%" PRIu64 ",\"type\":\"fail\",\"error\":" MUSTER_OP_REFUSAL "}",
                       in->tag);
        native_report(n, refusal);
    } else if (n->run->scenario->workload->write) {
        native_items_begin(n, (uint32_t)in->tag);
    } else if (n->config->protocol == MUSTER_SERVICE_MAELSTROM) {
        native_maelstrom_request(n, in);
    } else {
        native_write_line(n, in->data);
    }
}

void native_deliver(void *self, uint32_t node, const struct muster_input *in)
{
    struct native_node *n = &((struct native_run *)self)->node[node];
    if (in->kind == MUSTER_IN_MESSAGE)
        native_maelstrom_receive(n, in->data);
    else if (in->command.verb == MUSTER_VERB_OPERATION)
        deliver_operation(n, in);
    else
        native_stop(self, node, in);
}
