/* SPDX-License-Identifier: Apache-2.0 */
/* The API's token: see token_file.h. */
#include "live/admin/token_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

bool muster_token_read(struct muster_token *t, const char *path, char *why, size_t size)
{
    char text[2 * MUSTER_TOKEN_MOST] = "";
    memset(t, 0, sizeof *t);
    const int fd = open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    ssize_t got = fd < 0 ? -1 : read(fd, text, sizeof text - 1);
    if (got < 0)
        (void)snprintf(why, size, "cannot read the token in %s: %s", path, strerror(errno));
    if (fd >= 0)
        (void)close(fd);
    if (got < 0)
        return false;
    if (strncmp(text, "\xef\xbb\xbf", 3) == 0) { /* a byte-order mark */
        got -= 3;
        memmove(text, text + 3, (size_t)got + 1);
    }
    size_t length = 0;
    while (text[length] > ' ' && text[length] <= '~')
        length++;
    if (length < MUSTER_TOKEN_LEAST || length > MUSTER_TOKEN_MOST ||
        length + strspn(text + length, " \t\r\n") != (size_t)got) {
        (void)snprintf(why, size,
                       "%s has no token: one word of %d to %d characters, such as 'openssl rand "
                       "-hex 32' prints",
                       path, MUSTER_TOKEN_LEAST, MUSTER_TOKEN_MOST);
        return false;
    }
    memcpy(t->text, text, length);
    return true;
}

bool muster_token_matches(const struct muster_token *t, const char *offered)
{
    char padded[sizeof t->text] = "";
    volatile unsigned difference = 0; /* so that the compiler cannot end the loop early */
    memcpy(padded, offered, strnlen(offered, sizeof padded));
    for (size_t i = 0; i < sizeof padded; i++)
        difference |= (unsigned char)(padded[i] ^ t->text[i]);
    return difference == 0 && t->text[0] != 0;
}
