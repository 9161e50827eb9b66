/* SPDX-License-Identifier: Apache-2.0 */
/* The one function of glibc 2.38 that Debian unstable's libraft needs. */
#include <stdarg.h>
#include <stdio.h>

int __isoc23_sscanf(const char *text, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int count = vsscanf(text, format, arguments);
    va_end(arguments);
    return count;
}
