/* SPDX-License-Identifier: Apache-2.0 */
/* What programs do with sockets, files and processes, in words. */
#include "reports/printable.h"
#include "reports/story/teller.h"
#include "reports/traffic/payload_label.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#define PATH_SHOWN   360
#define SHARED_STATE "/proc/thread-self/fd/1023" /* the state directory with `root: shared` */

static void append_payload(struct muster_text *text, const struct muster_record *r)
{
    const size_t before = text->length;
    muster_payload_label(text, r->data);
    if (text->length == before || r->data.size < r->net_sent.size) {
        muster_text_add_number(text, text->length > before ? "… (" : "(", r->net_sent.size);
        muster_text_add(text, " bytes)");
    }
}

static void append_paths(struct muster_text *text, struct muster_bytes rest)
{
    const size_t state = strlen(SHARED_STATE);
    for (size_t i = 0; i + state <= rest.size;) {
        if (memcmp(rest.at + i, SHARED_STATE, state) != 0) {
            i++;
            continue;
        }
        muster_printable_add(text, (struct muster_bytes){rest.at, i}, '?');
        muster_text_add(text, "$MUSTER_STATE");
        rest = (struct muster_bytes){rest.at + i + state, rest.size - i - state};
        i = 0;
    }
    muster_printable_add(text, rest, '?');
}

static const char *const verbs[MUSTER_EVENT_WORLD_END] = {
    [MUSTER_EVENT_NET_OPENED] = "connects to",
    [MUSTER_EVENT_NET_REFUSED] = "is refused by",
    [MUSTER_EVENT_NET_RESET] = "gets a reset on its connection with",
    [MUSTER_EVENT_NET_TIMED_OUT] = "times out on its connection with",
    [MUSTER_EVENT_NET_CLOSED] = "closes its connection with",
    [MUSTER_EVENT_NET_HALF_CLOSED] = "half-closes its connection with",
    [MUSTER_EVENT_NET_SENT] = "→",
    [MUSTER_EVENT_NET_RECEIVED] = "←",
    [MUSTER_EVENT_NET_LOST] = "loses a packet to",
    [MUSTER_EVENT_FILE_CREATED] = "creates",
    [MUSTER_EVENT_FILE_WRITTEN] = "writes to",
    [MUSTER_EVENT_FILE_TRUNCATED] = "truncates",
    [MUSTER_EVENT_FILE_SYNCED] = "syncs",
    [MUSTER_EVENT_FILE_RENAMED] = "renames",
    [MUSTER_EVENT_FILE_REMOVED] = "removes",
    [MUSTER_EVENT_PROCESS_STARTED] = "starts process",
    [MUSTER_EVENT_PROCESS_EXECUTED] = "executes",
    [MUSTER_EVENT_PROCESS_EXITED] = "ends process",
    [MUSTER_EVENT_DNS_LOOKUP] = "looks up",
    [MUSTER_EVENT_CODE_ENTERED] = "reaches",
};

void append_activity(struct teller *t, struct muster_text *text, const struct muster_record *r)
{
    assert(muster_event_is_activity(r->kind) && verbs[r->kind]);
    const bool accepts = r->kind == MUSTER_EVENT_NET_OPENED && r->net_opened.accepted;
    muster_text_add(text, tell(t, "%s %s ", member_name(t, r->process),
                               accepts ? "accepts a connection from" : verbs[r->kind]));
    if (r->kind == MUSTER_EVENT_NET_SENT || r->kind == MUSTER_EVENT_NET_RECEIVED) {
        muster_text_add(text, tell(t, "%s: ", end_name(t, r->net_sent.peer)));
        append_payload(text, r);
    } else if (muster_event_is_net(r->kind)) {
        muster_text_add(text, end_name(t, r->net_sent.peer));
        muster_text_add_number(text, ":", r->net_sent.peer_port);
    } else if (r->kind == MUSTER_EVENT_PROCESS_STARTED) {
        muster_text_add_u64(text, r->process_started.pid);
    } else if (r->kind == MUSTER_EVENT_PROCESS_EXITED) {
        const uint64_t signal = r->process_exited.signal;
        muster_text_add_u64(text, r->process_exited.pid);
        muster_text_add_number(text, signal ? " with signal " : " with status ",
                               signal ? signal : r->process_exited.code);
    } else {
        const bool is_long = r->data.size > PATH_SHOWN;
        append_paths(text, (struct muster_bytes){r->data.at, is_long ? PATH_SHOWN : r->data.size});
        muster_text_add(text, is_long ? "…" : "");
    }
    if (r->kind == MUSTER_EVENT_FILE_WRITTEN)
        muster_text_add(text, tell(t, " (%" PRIu64 " bytes)", r->file_written.size));
    if (r->kind == MUSTER_EVENT_FILE_TRUNCATED)
        muster_text_add(text, tell(t, " to %" PRIu64 " bytes", r->file_truncated.size));
}
