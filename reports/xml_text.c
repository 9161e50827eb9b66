/* SPDX-License-Identifier: Apache-2.0 */
/* See xml_text.h. */
#include "reports/xml_text.h"

#include "config/yaml/color_codes.h"
#include "config/yaml/inert_text.h"

#include <string.h>

void muster_xml_text(FILE *out, const char *text, bool attribute)
{
    for (const char *at = text, *const end = text + strlen(text); at < end;) {
        const size_t color = muster_color_length(at, (size_t)(end - at));
        if (color > 0) {
            at += color;
            continue;
        }
        const size_t n = *at == '\t' || *at == '\n' ? 1 : muster_inert_length(at, strnlen(at, 4));
        if (*at == '&')
            fputs("&amp;", out);
        else if (*at == '<')
            fputs("&lt;", out);
        else if (*at == '>')
            fputs("&gt;", out);
        else if (attribute && *at == '"')
            fputs("&quot;", out);
        else if (attribute && (*at == '\n' || *at == '\t'))
            fprintf(out, "&#%d;", *at);
        else if (n == 0)
            fputc('?', out);
        else
            fwrite(at, 1, n, out);
        at += n > 0 ? n : 1;
    }
}

void muster_xml_attribute(FILE *out, const char *name, const char *value)
{
    fprintf(out, " %s=\"", name);
    muster_xml_text(out, value, true);
    fputc('"', out);
}
