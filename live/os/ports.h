/* SPDX-License-Identifier: Apache-2.0 */
/* The rules for ports, which connect a process to a real machine.
 *
 * A port carries out one kind of effect (core/port.h) and ends each effect with exactly one input,
 * as its counterpart in sim/ does; tests/musterd/conformance runs one suite against both. The
 * rules:
 *
 * - One thread owns the process. Every function is called on the thread of the loop, and every
 *   input comes on it. Blocking work runs on other threads.
 * - A port never answers during the call that started the effect, because the process is still
 *   busy. The answer comes later, from the loop.
 * - The effect's bytes are valid during the call only; a port copies what it keeps.
 * - The port fills kind, status, tag, arguments and data of the input. The host fills `now` and
 *   `wall` when it hands the input to the process.
 * - A port does not write to the log. It passes messages for people to `say`.
 */
#ifndef MUSTER_LIVE_OS_PORTS_H
#define MUSTER_LIVE_OS_PORTS_H

#include "config/daemon/port_configs.h"
#include "core/port.h"
#include "live/os/clock.h"

#include <uv.h>

/* Where a port sends its answers. The port copies it; `host` must outlive the port. */
struct muster_live_sink {
    void *host;
    /* An effect has ended, or a message of a subscription has come. *in and its data belong to the
     * port and are valid during the call. The process runs during this call. */
    void (*input)(void *host, const struct muster_input *in);
    /* A message for the log: a short name for the event ("store_connected") and a text with the
     * details. Both are valid during the call. */
    void (*say)(void *host, enum muster_live_level level, const char *event, const char *text);
};

#endif
