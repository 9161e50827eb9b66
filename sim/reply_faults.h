/* SPDX-License-Identifier: Apache-2.0 */
/* What a `reset` entry can do to the one call that has fired it: end its connection in some way, at
 * some moment of the exchange. A pair that a caller cannot tell from another has no name. */
#ifndef MUSTER_SIM_REPLY_FAULTS_H
#define MUSTER_SIM_REPLY_FAULTS_H

/* The value of `reply`, the moment, the ending, the column of the fault matrix, and what becomes of
 * the reply, for a story. The fuzzer tries them in this order. */
#define MUSTER_REPLY_FAULTS(X)                                                                     \
    X(LOST, "lost", BEFORE_REPLY, RESET, "reply_lost", "is lost in a reset")                       \
    X(UNSENT, "unsent", BEFORE_REQUEST, RESET, "request_lost",                                     \
      "never exists, because the write fails")                                                     \
    X(CLOSED, "closed", BEFORE_REPLY, CLOSE, "reply_closed", "is lost in a clean close")           \
    X(COMPLETE, "complete", AFTER_REPLY, RESET, "idle_reset",                                      \
      "is followed by a reset of the idle connection")                                             \
    X(NEVER, "never", BEFORE_REPLY, SILENCE, "no_reply", "does not come")                          \
    X(HALF, "half", IN_REPLY, RESET, "half_reply", "is cut in half by a reset")                    \
    X(HALF_CLOSED, "half_closed", IN_REPLY, CLOSE, "half_reply_closed",                            \
      "is cut in half by a clean close")                                                           \
    X(HALF_STALLED, "half_stalled", IN_REPLY, SILENCE, "half_reply_stalled", "stops halfway")      \
    X(HALF_SENT, "half_sent", IN_REQUEST, RESET, "half_request",                                   \
      "never exists, because the write is cut short")                                              \
    X(COMPLETE_CLOSED, "complete_closed", AFTER_REPLY, CLOSE, "idle_closed",                       \
      "is followed by a clean close of the idle connection")

enum muster_reply_fault {
    MUSTER_REPLY_ANY, /* it hits all connections instead */
#define X(id, ...) MUSTER_REPLY_##id,
    MUSTER_REPLY_FAULTS(X)
#undef X
};

static inline bool muster_reply_is_held(enum muster_reply_fault fault)
{
    return fault == MUSTER_REPLY_NEVER || fault == MUSTER_REPLY_HALF_STALLED;
}

#endif
