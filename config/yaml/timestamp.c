/* SPDX-License-Identifier: Apache-2.0 */
/* See timestamp.h. */
#include "config/yaml/timestamp.h"

#include <string.h>
#include <time.h>

/* Consume one of the separators (none if that is empty) and a number. Sets *at to null on a
 * mismatch, after which further calls do nothing. */
static int take(const char **at, const char *separators, size_t digits, int least, int most)
{
    const char *text = *at;
    int value = 0;
    *at = NULL;
    if (!text || (*separators && (!*text || !strchr(separators, *text++))) ||
        strspn(text, "0123456789") != digits)
        return least;
    for (size_t i = 0; i < digits; i++)
        value = 10 * value + (text[i] - '0');
    if (value >= least && value <= most)
        *at = text + digits;
    return value;
}

bool muster_timestamp_parse(const char *text, uint64_t *ret_seconds)
{
    struct tm tm = {0};
    int zone_minutes = 0;
    tm.tm_year = take(&text, "", 4, 1980, 2199) - 1900;
    tm.tm_mon = take(&text, "-", 2, 1, 12) - 1;
    const int day = tm.tm_mday = take(&text, "-", 2, 1, 31);
    if (text && *text) {
        tm.tm_hour = take(&text, "Tt ", 2, 0, 23);
        tm.tm_min = take(&text, ":", 2, 0, 59);
        tm.tm_sec = take(&text, ":", 2, 0, 59);
    }
    if (text && (*text == 'Z' || *text == 'z')) {
        text++;
    } else if (text && *text) {
        const int sign = *text == '-' ? -1 : 1;
        zone_minutes = sign * 60 * take(&text, "+-", 2, 0, 23);
        zone_minutes += sign * take(&text, ":", 2, 0, 59);
    }
    if (!text || *text)
        return false;
    *ret_seconds = (uint64_t)(timegm(&tm) - (time_t)zone_minutes * 60);
    return tm.tm_mday == day; /* timegm moves February 30 into March */
}

void muster_timestamp_format(uint64_t seconds, char text[MUSTER_TIMESTAMP_SIZE])
{
    const time_t when = (time_t)seconds;
    struct tm tm;
    if (!gmtime_r(&when, &tm) || !strftime(text, MUSTER_TIMESTAMP_SIZE, "%Y-%m-%dT%H:%M:%SZ", &tm))
        text[0] = 0;
}

void muster_timestamp_now(char text[MUSTER_TIMESTAMP_SIZE])
{
    static time_t first;
    if (first == 0)
        first = time(NULL) + 1;
    muster_timestamp_format((uint64_t)first, text);
}
