/* SPDX-License-Identifier: Apache-2.0 */
/* Paths in the daemon's config file. */
#include "config/daemon/config_path.h"

#include <string.h>

#define TEXT_MAX 1023

void muster_live_path_load(const struct muster_doc *node, const char *folder, char *path,
                           size_t size, struct muster_diagnostics *d)
{
    char text[TEXT_MAX + 1];
    if (!node || muster_doc_text(node, text, sizeof text, d) != 0)
        return;
    const char *begin = text[0] == '/' ? "" : folder;
    if (strlen(begin) + strlen(text) >= size)
        muster_refuse(d, node->mark, "the path is longer than %zu bytes", size - 1);
    else
        (void)snprintf(path, size, "%s%s", begin, text);
}
