/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the writes with which the client of a TCP connection begins a request, and names them.
 *
 * It follows the framing of the protocols in call_protocol.h. In any other protocol, a
 * request begins with the first write after a reply or a pause. It only observes. */
#ifndef MUSTER_SIM_WIRE_CALL_STREAM_H
#define MUSTER_SIM_WIRE_CALL_STREAM_H

#include "sim/supervisor/supervisor.h"

extern const struct muster_supervisor_request_reader call_stream_reader;

#endif
