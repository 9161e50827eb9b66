/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the standard output of a probe's command. It reads all of it, so that the command never
 * blocks, and keeps one byte more than a body may have. */
#ifndef MUSTER_LIVE_HEALTH_PROBE_OUTPUT_H
#define MUSTER_LIVE_HEALTH_PROBE_OUTPUT_H

#include "core/base/text.h"

#include <uv.h>

struct muster_probe_output;

/* *ret_fd: the end to write to, which the caller closes. Returns 0, or libuv's error. */
int muster_probe_output_open(uv_loop_t *loop, struct muster_probe_output **ret, int *ret_fd);
/* The command has ended. Returns its output if that is a report, else nothing. Valid until the
 * close. why: see muster_health_is_report. */
struct muster_bytes muster_probe_output_report(struct muster_probe_output *o, char *why,
                                               size_t size);
/* The loop frees *o later. o may be null. */
void muster_probe_output_close(struct muster_probe_output *o);

#endif
