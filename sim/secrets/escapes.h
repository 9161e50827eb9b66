/* SPDX-License-Identifier: Apache-2.0 */
/* Reads one escape of a URL, a form, JSON, C, YAML or HTML, to recognize a text in any of them. */
#ifndef MUSTER_SIM_SECRETS_ESCAPES_H
#define MUSTER_SIM_SECRETS_ESCAPES_H

#include "core/types.h"

struct muster_escape {
    size_t size;   /* in the text; 0: there is none */
    size_t length; /* of `bytes` */
    char bytes[4]; /* what it stands for */
};

static inline bool muster_may_begin_escape(char c)
{
    return c == '%' || c == '\\' || c == '&' || c == '+' || c == '\'';
}

/* The escape at the start of a text of at least one byte. */
struct muster_escape muster_escape_read(const char *text, size_t size);

#endif
