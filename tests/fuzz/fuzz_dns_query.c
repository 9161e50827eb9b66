/* SPDX-License-Identifier: Apache-2.0 */
/* A DNS query from a supervised program. Any reply must be well formed and match the query. */
#include "sim/supervisor/net/host_names.h"
#include "tests/fuzz/fuzz_target.h"

#include <arpa/nameser.h>
#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct sv_node node;
    ns_msg message;
    ns_rr record;
    sv = (struct sv_state){.nodes = {&node}, .node_count = 1};
    STAILQ_INIT(&sv.names);
    node.name = sv_copy_text("a");
    for (int i = 0; i < 40; i++) /* more than a datagram holds */
        muster_supervisor_add_alias(0, i == 0 ? "a" : "b");
    const struct sv_dns_reply *r =
        sv_dns_answer(data, size, DNS_UDP_BYTES, (struct muster_supervisor_dns_fault){0}, size);
    if (r->size > 0) {
        assert(r->size <= DNS_UDP_BYTES && memcmp(r->data, data, NS_INT16SZ) == 0);
        assert(ns_initparse(r->data, (int)r->size, &message) == 0);
        assert(ns_parserr(&message, ns_s_qd, 0, &record) == 0 && strcmp(record.name, r->name) == 0);
        assert(ns_msg_getflag(message, ns_f_tc) == (ns_msg_count(message, ns_s_an) < r->count));
    }
    sv_collect(true);
    return 0;
}
