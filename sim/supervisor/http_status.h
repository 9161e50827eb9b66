/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the status line of an HTTP response (RFC 9112, section 4). It is inline so that it also
 * serves where the supervisor is not built. */
#ifndef MUSTER_SIM_SUPERVISOR_HTTP_STATUS_H
#define MUSTER_SIM_SUPERVISOR_HTTP_STATUS_H

#include <stddef.h>

#define HTTP_STATUS_END (sizeof "HTTP/1.1 200" - 1) /* so many bytes are enough */

/* The status, from 100 to 999, of the response that these bytes begin; 0 if they begin none. */
static inline unsigned http_status_of(const char *data, size_t size)
{
    static const char form[] = "HTTP/#.# ###"; /* #: a digit */
    unsigned digits = 0;
    if (size < HTTP_STATUS_END)
        return 0;
    for (size_t i = 0; i < sizeof form && i < size; i++) {
        const bool is_digit = data[i] >= '0' && data[i] <= '9';
        if (is_digit != (form[i] == '#') || (!is_digit && form[i] && data[i] != form[i]))
            return 0;
        if (is_digit)
            digits = digits * 10 + (unsigned)(data[i] - '0');
    }
    const unsigned status = digits % 1000; /* without the version */
    return status >= 100 ? status : 0;
}

#endif
