/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a report: one HTML file with the viewer and all of its data, which loads nothing.
 *
 *   struct muster_html *h = muster_html_create("report.html");
 *   fputs("{…}", muster_html_begin(h));
 *   muster_html_end(h, "run-0");
 *   error = muster_html_close(h);
 *
 * reports/viewer/report_data.ts tells which parts there are and what stands in them.
 */
#ifndef MUSTER_REPORTS_HTML_REPORT_H
#define MUSTER_REPORTS_HTML_REPORT_H

#include <stdio.h>

struct muster_html;

/* Create a report; "-" is standard output. Null on failure, with errno set. */
struct muster_html *muster_html_create(const char *path);

/* Begin a part of the data. Write its JSON into the stream, which belongs to the report. Only one
 * part is open at a time. */
FILE *muster_html_begin(struct muster_html *h);

/* End the open part and give it a name: letters, digits and dashes. In its texts, absolute paths of
 * this machine are shortened (shown_path.h). Returns the size that it has in the file, in bytes. */
size_t muster_html_end(struct muster_html *h, const char *name);

/* Call `add` before any later report is closed, for parts that all are to have. Null: none. */
void muster_html_add_to_all(void (*add)(struct muster_html *h));

/* Write the end of the page and close the file. Returns 0, or -errno if something could not be
 * written; the file is then deleted. */
int muster_html_close(struct muster_html *h);

#endif
