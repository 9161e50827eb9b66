/* SPDX-License-Identifier: Apache-2.0 */
/* The page of a report without its data: what stands before it, with the viewer, and behind it. The
 * build makes both from reports/viewer/. */
#ifndef MUSTER_REPORTS_HTML_FRAME_H
#define MUSTER_REPORTS_HTML_FRAME_H

#include <stddef.h>

extern const unsigned char muster_html_before[], muster_html_after[];
extern const size_t muster_html_before_size, muster_html_after_size;

#endif
