/* SPDX-License-Identifier: Apache-2.0 */
/* answer, short_reads: what a proxy does to the TCP streams of a program. Both are layers of a
 * node, which the host reads at each request or transmission. */
#include "sim/verbs/verb_helpers.h"

static uint32_t read_nodes(struct loader *l, const struct muster_doc *node,
                           const struct muster_doc *value, struct muster_entry *e)
{
    if (l->d->errors == 0 && !muster_host_of(l->s)->stall)
        COMPLAIN(l, value->key_mark, "'%s' needs 'process: command' in virtual time", value->key);
    return read_subjects(l, node, value, e);
}

static uint32_t add_layer(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    layers_add(w, &w->process[p].layers, e,
               e->verb == MUSTER_DO_ANSWER ? (struct setting){NODE_HTTP_STATUS, e->answer.status}
                                           : (struct setting){NODE_SHORT_READS, true});
    return p;
}

static void remove_layer(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    layers_remove(w, &w->process[p].layers, e);
}

static const struct muster_field answer_fields[] = {
    FIELD("error", NUMBER,
          "503 or 429: the server never sees the request; 504: it executes the request, and its "
          "response is replaced",
          INTO(muster_entry, answer.status), .least = 429, .most = 504, .otherwise = "503",
          .example = "504"),
    {0},
};

static uint32_t read_answer(struct loader *l, const struct muster_doc *node,
                            const struct muster_doc *value, struct muster_entry *e)
{
    e->answer.status = 503;
    muster_fields_load(answer_fields, node, e, l->d);
    if (e->answer.status != 429 && e->answer.status < 503)
        COMPLAIN(l, muster_field_value(node, "error")->mark, "expected 429, 503 or 504");
    return read_nodes(l, node, value, e);
}

const struct muster_timeline_verb muster_verb_answer = {
    .field = FIELD("answer", WHO,
                   "plain HTTP/1.1 requests to these programs get an error, as from a proxy; `for` "
                   "ends it"),
    .fields = answer_fields,
    .read = read_answer,
    .fault = MUSTER_FAULT_ANSWER,
    .act = add_layer,
    .undo = remove_layer,
    .idle = "no other node sent it a plain HTTP/1.1 request meanwhile",
};

const struct muster_timeline_verb muster_verb_short_reads = {
    .field = FIELD("short_reads", WHO,
                   "TCP data reaches these programs in pieces of any size; `for` ends it"),
    .read = read_nodes,
    .fault = MUSTER_FAULT_SHORT_READS,
    .act = add_layer,
    .undo = remove_layer,
    .idle = "no other node sent it TCP data meanwhile",
};
