/* SPDX-License-Identifier: Apache-2.0 */
/* The keys that narrow an event in a timeline entry or an expectation. */
#ifndef MUSTER_SIM_SCENARIO_LOAD_LOAD_FILTER_H
#define MUSTER_SIM_SCENARIO_LOAD_LOAD_FILTER_H

#include "sim/scenario/load/scenario_inside.h"

#define FILTER_FIELDS                                                                              \
    FIELD("peer", WHO, "with a `net.*` event: the node at the other end, or `store`"),             \
        FIELD("port", NUMBER, "with a `net.*` event: the port of either end", .least = 1,          \
              .most = UINT16_MAX),                                                                 \
        FIELD("calls", TEXT, "with `net.sent`: a glob for the name of the call that it begins",    \
              .example = "SET"),                                                                   \
        FIELD("action", TEXT, "with an event or result of an action: its name"),                   \
        FIELD("subject", WHO, "with an event or result of an action: the node that it is for"),    \
        FIELD("function", TEXT, "with `code.entered`: a glob for a function of compiled code",     \
              .example = "wal.cut"),                                                               \
        FIELD("line", TEXT, "with `code.entered`: FILE:LINE", .example = "wal.go:612"),            \
        FIELD("stack", TEXT,                                                                       \
              "with a `file.*` event or `code.entered`: functions or lines in the call stack, "    \
              "innermost first",                                                                   \
              .example = "wal.sync < wal.cut"),                                                    \
        FIELD("path", TEXT, "a glob for the path of a `file.*` event, or the file name of "        \
                            "`process.executed`",                                                  \
              .example = "snap/*.db")

/* Read them from a mapping whose event has this kind; 0 after an error. Returns null if it has
 * none. The result lives as long as the scenario. */
const struct muster_event_filter *load_filter(struct loader *l, const struct muster_doc *node,
                                              uint16_t kind);

#endif
