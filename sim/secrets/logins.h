/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the credentials that their place gives away: the password in a URL, and the value of an
 * Authorization, Cookie or Set-Cookie header, on the wire or as a program logs it. */
#ifndef MUSTER_SIM_SECRETS_LOGINS_H
#define MUSTER_SIM_SECRETS_LOGINS_H

#include "core/types.h"

/* Says which bytes end a credential. */
enum muster_login_kind {
    MUSTER_LOGIN_NONE,
    MUSTER_LOGIN_PASSWORD,   /* in a URL */
    MUSTER_LOGIN_LINE,       /* the rest of a line */
    MUSTER_LOGIN_TOKEN,      /* one word of a quoted header */
    MUSTER_LOGIN_COOKIES,    /* of a quoted header */
    MUSTER_LOGIN_SET_COOKIE, /* without its attributes */
    MUSTER_LOGIN_LIST,       /* all values of a header, in brackets */
};

struct muster_login {
    enum muster_login_kind kind;
    size_t begin, end; /* offsets in the text; the range may be empty */
};

/* The first credential whose separator is at `from` or later. The text may have any bytes. A scheme
 * such as "Bearer" is no part of it. */
struct muster_login muster_login_find(const char *text, size_t size, size_t from);
/* Where a credential ends that goes on at `from`; at most `size`. */
size_t muster_login_end(enum muster_login_kind kind, const char *text, size_t size, size_t from);
/* The size of a scheme such as "Bearer " at the start of a text, or 0. */
size_t muster_login_scheme(const char *text, size_t size);

#endif
