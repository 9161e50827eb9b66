/* SPDX-License-Identifier: Apache-2.0 */
/* What a `reset` entry can do to the one call that has fired it: end its connection in some way, at
 * some moment of the exchange. A pair that a caller cannot tell from another has no name. */
#ifndef MUSTER_SIM_REPLY_FAULTS_H
#define MUSTER_SIM_REPLY_FAULTS_H

/* The value of `reply`, the moment, the ending, and what becomes of the reply, for a story. */
#define MUSTER_REPLY_FAULTS(X)                                                                     \
    X(UNSENT, "unsent", BEFORE_REQUEST, RESET, "never exists, because the write fails")            \
    X(HALF_SENT, "half_sent", IN_REQUEST, RESET, "never exists, because the write is cut short")   \
    X(LOST, "lost", BEFORE_REPLY, RESET, "is lost in a reset")                                     \
    X(CLOSED, "closed", BEFORE_REPLY, CLOSE, "is lost in a clean close")                           \
    X(NEVER, "never", BEFORE_REPLY, SILENCE, "does not come")                                      \
    X(HALF, "half", IN_REPLY, RESET, "is cut in half by a reset")                                  \
    X(HALF_CLOSED, "half_closed", IN_REPLY, CLOSE, "is cut in half by a clean close")              \
    X(HALF_STALLED, "half_stalled", IN_REPLY, SILENCE, "stops halfway")                            \
    X(COMPLETE, "complete", AFTER_REPLY, RESET, "is followed by a reset of the idle connection")   \
    X(COMPLETE_CLOSED, "complete_closed", AFTER_REPLY, CLOSE,                                      \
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
