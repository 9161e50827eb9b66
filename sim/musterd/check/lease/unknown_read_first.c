/* SPDX-License-Identifier: Apache-2.0 */
/* Property: after a script of unknown outcome a process reads before it runs another. */
#include "core/base/text.h"
#include "core/coordinator/redis_state.h"
#include "core/legacy_wire/astra_member.h"
#include "core/work/work.h"
#include "sim/musterd/check/store_traffic.h"

/* The lease and the legacy lock are read with MGET, each its keys, work items with HGETALL. */
enum lane { LANE_LEASE, LANE_LOCK, LANE_WORK, LANES };

struct lane_state {
    uint64_t script, reading; /* tags of those under way; 0: none */
    bool unknown;             /* the last script was executed, was not, or will be */
    bool read;                /* the store was read since then */
};

struct process {
    struct lane_state lane[LANES];
};

static struct lane_state *lane_of(struct process *p, uint64_t tag)
{
    uint64_t ask = tag & 0xff;
    return &p->lane[ask > MUSTER_TAG_NODE     ? LANE_WORK
                    : ask >= MUSTER_ASTRA_TAG ? LANE_LOCK
                                              : LANE_LEASE];
}

static void run_script(struct lane_state *lane, struct muster_world *w,
                       const struct muster_record *r)
{
    if (lane->unknown)
        JUDGE(
            w, r, !lane->unknown || lane->read,
            "runs a script, but has read nothing since its last one ended with an unknown outcome");
    lane->unknown = lane->read = false;
    lane->script = r->tag;
}

HANDLER(on_request, struct process, p)
{
    const struct muster_bytes command = muster_check_word(r->data, 0);
    const uint64_t ask = r->tag & 0xff;
    /* Ledgers, settings and status tell nothing of a script. */
    bool tells = ask != MUSTER_ASK_LEDGER_GET && ask != MUSTER_ASK_SETTINGS_GET &&
                 ask < MUSTER_TAG_STATUS;
    if (muster_text_equal(command, "MGET") && tells)
        lane_of(p, r->tag)->reading = r->tag;
    else if (muster_text_equal(command, "HGETALL"))
        p->lane[LANE_WORK].reading = r->tag;
    else if ((muster_text_equal(command, "EVAL") || muster_text_equal(command, "EVALSHA")) &&
             ask != MUSTER_ASK_LEDGER_SET) /* which is safe to repeat */
        run_script(lane_of(p, r->tag), w, r);
}

static bool has_unknown(const struct process *p)
{
    return p->lane[LANE_LEASE].unknown || p->lane[LANE_LOCK].unknown || p->lane[LANE_WORK].unknown;
}

HANDLER(on_reply, struct process, p)
{
    struct muster_flat_value v;
    if (r->status != MUSTER_STATUS_UNKNOWN && !has_unknown(p))
        return;
    for (struct lane_state *lane = p->lane; lane < p->lane + LANES; lane++) {
        if (r->tag == lane->script && r->status == MUSTER_STATUS_UNKNOWN) {
            lane->unknown = true;
            lane->read = false;
        } else if (r->tag == lane->reading && lane->unknown) {
            lane->read |= muster_check_values(r->data, &v, 1) == 1 && v.type == MUSTER_FLAT_ARRAY;
        }
    }
}

static const struct muster_on on[] = {
    {EFFECT(REQUEST), on_request},
    {INPUT(REPLY), on_reply},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_unknown_read_first = {
    .name = "unknown_read_first",
    .rule = "after a script whose outcome is not known a process reads the store before it runs "
            "another",
    .explain =
        "An unanswered command may have run, may not have, or may still be buffered in Redis "
        "after the connection closed. A blind retry could rely on an outdated record, so the "
        "process reads first (rules R10 and R15; the two generals problem, Gray 1978). With "
        "compare-and-set scripts a blind retry only wastes a round trip; this property keeps the "
        "pattern from spreading to other commands. A violation means that an attempt relies on "
        "state from before the connection broke.",
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
