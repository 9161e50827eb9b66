/* SPDX-License-Identifier: Apache-2.0 */
/* The exit code of muster-lead, from the records of its member. */
#ifndef MUSTER_LIVE_LEAD_RESULT_H
#define MUSTER_LIVE_LEAD_RESULT_H

#include "trace/record.h"

#define MUSTER_LEAD_LEASE_LOST 75 /* EX_TEMPFAIL */

/* Begins zeroed. */
struct muster_lead_result {
    bool draining;
    bool shutdown_stops; /* the run is stopped for a shutdown, with the lease intact */
    bool has_code; /* the shutdown is the end of a run, or has ended one, … */
    int code;      /* … which had this code */
};

void muster_lead_result_see(struct muster_lead_result *result, const struct muster_record *r);

/* The program's code, or MUSTER_LEAD_LEASE_LOST if the end of the lease has stopped it. If the
 * member was stopped while none ran: 128 + that signal, which a script cannot take for success. */
int muster_lead_result_code(const struct muster_lead_result *result, int signal);

#endif
