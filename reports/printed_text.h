/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps what a command prints for people, so that its HTML report has the same lines from the same
 * code. Until muster_printed_keep is called, nothing is kept and nothing is redirected. */
#ifndef MUSTER_REPORTS_PRINTED_TEXT_H
#define MUSTER_REPORTS_PRINTED_TEXT_H

#include "config/diagnostics.h"
#include "reports/json_text.h"

enum muster_printed_part {
    MUSTER_PRINTED_SUMMARY,  /* of the whole command */
    MUSTER_PRINTED_VERBOSE,  /* the same with --verbose */
    MUSTER_PRINTED_SCENARIO, /* plus the index of a scenario in the suite */
};

/* Call it before the workers are forked. */
void muster_printed_keep(void);

/* Add all that is written to `stream`, which is stdout or stderr, to a part, until the end.
 * is_shown: the stream gets it too, at the end or at a flush. Returns false, and changes nothing,
 * if nothing is kept. These sections do not nest. */
bool muster_printed_begin(FILE *stream, uint32_t part, bool is_shown);
/* Like fflush(stream), also inside a section. */
void muster_printed_flush(FILE *stream);
/* Does nothing outside of a section. */
void muster_printed_end(void);

/* Keep whole lines that go to standard error. Any process of the command may call these. */
void muster_printed_message(const char *text);
void muster_printed_diagnostics(const struct muster_diagnostics *d);

/* All that was kept, without colors, as a new object (Printed in viewer/report_data.ts). */
json_t *muster_printed_json(void);

#endif
