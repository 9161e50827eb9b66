/* SPDX-License-Identifier: Apache-2.0 */
/* Prints the warnings that only runs can give, such as of a fault without effect. */
#include "config/yaml/inert_text.h"
#include "reports/report.h"

#include <inttypes.h>

void muster_report_warnings(FILE *out, const struct muster_report_scenario *s, bool color)
{
    for (uint32_t i = 0; i < s->warning_count; i++) {
        const struct muster_report_warning *w = &s->warnings[i];
        if (!w->entry)
            continue; /* it was printed when the file was loaded */
        muster_inert_printf(out, "  %s:%" PRIu32 ":%" PRIu32 ": ", w->file, w->line, w->column);
        fputs(color ? "\033[33mwarning\033[0m" : "warning", out);
        muster_inert_printf(out, ": %s\n", w->text);
        if (w->entry[0])
            muster_inert_printf(out, "    %s\n", w->entry);
    }
}
