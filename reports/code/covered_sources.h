/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the source files of a coverage report, and puts them on its page. */
#ifndef MUSTER_REPORTS_CODE_COVERED_SOURCES_H
#define MUSTER_REPORTS_CODE_COVERED_SOURCES_H

#include "reports/code/line_coverage.h"
#include "reports/html_report.h"

/* Point the paths of a build in another directory, an image or with -trimpath to the working
 * directory or Go's module cache, where the files are there. Read nothing into *c afterwards. */
void muster_covered_sources_locate(struct muster_line_coverage *c);
/* Add the part "code" to a report; see reports/viewer/code_page.ts. */
void muster_covered_sources_show(const struct muster_line_coverage *c, struct muster_html *html);

#endif
