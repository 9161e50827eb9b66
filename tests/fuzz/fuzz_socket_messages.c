/* SPDX-License-Identifier: Apache-2.0 */
/* What a supervised program passes to sendmsg: the input is tried as control data, and as a netlink
 * request. */
#include "sim/supervisor/net/socket_state.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <linux/netlink.h>

/* Accepted data must hold the same descriptors according to libc's macros. */
static void try_control(char *data, size_t size)
{
    struct msghdr message = {.msg_control = data, .msg_controllen = size};
    int fds[RIGHTS_MAX];
    const long count = sv_control_parse(data, size, fds, &(struct sv_ancillary){0});
    size_t seen = 0;
    assert(count <= RIGHTS_MAX);
    if (count < 0)
        return;
    for (struct cmsghdr *c = CMSG_FIRSTHDR(&message); c; c = CMSG_NXTHDR(&message, c)) {
        const size_t more = (c->cmsg_len - CMSG_LEN(0)) / sizeof *fds;
        if (c->cmsg_level != SOL_SOCKET || c->cmsg_type != SCM_RIGHTS)
            continue;
        assert(memcmp(CMSG_DATA(c), fds + seen, more * sizeof *fds) == 0);
        seen += more;
    }
    assert(seen == (size_t)count);
}

/* An accepted request gets whole replies with its sequence number; NLMSG_DONE ends a list. */
static void try_netlink(struct sv_node *node, struct sv_io io)
{
    struct sv_socket *s = sv_socket_new(node, &sv_netlink, AF_NETLINK, SOCK_DGRAM);
    const long result = sv_netlink.send(s, &io);
    const struct sv_message *m;
    assert((result < 0) == STAILQ_EMPTY(&s->input));
    STAILQ_FOREACH (m, &s->input, in_queue) {
        const struct nlmsghdr *reply = (const struct nlmsghdr *)m->data;
        assert(reply->nlmsg_len == m->size);
        assert(reply->nlmsg_seq == ((const struct nlmsghdr *)io.data)->nlmsg_seq);
        const bool ends_list = (reply->nlmsg_flags & NLM_F_MULTI) && !STAILQ_NEXT(m, in_queue);
        assert((reply->nlmsg_type == NLMSG_DONE) == ends_list);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct sv_shared shared;
    static struct sv_node node;
    static struct sv_process process;
    static struct sv_thread thread = {.process = &process, .node = &node};
    char *aligned = sv_scratch(size);
    if (size)
        memcpy(aligned, data, size);
    sv = (struct sv_state){.current = &thread, .shared = &shared};
    node = (struct sv_node){0};
    STAILQ_INIT(&sv.notices);
    TAILQ_INIT(&node.sockets);
    try_control(aligned, size);
    try_netlink(&node, (struct sv_io){aligned, size});
    sv_collect(true);
    return 0;
}
