/* SPDX-License-Identifier: Apache-2.0 */
/* How a program's output divides into lines, for every host. A line ends at LF or CRLF, and at the
 * CR with which a progress indicator starts over. NUL bytes are left out. */
#ifndef MUSTER_SIM_SUPERVISOR_LINE_ENDS_H
#define MUSTER_SIM_SUPERVISOR_LINE_ENDS_H

/* A line with more bytes comes in parts, and each but the last has more bytes than this. */
#define MUSTER_LINE_MAX (8 << 20)

/* Whether a byte belongs to the text of a line. */
static inline bool muster_line_keeps(char byte)
{
    return byte != '\n' && byte != '\r' && byte != 0;
}

/* Whether a byte ends the current line. *after_return is the stream's state, and false at first. */
static inline bool muster_line_ends(char byte, bool is_empty, bool *after_return)
{
    const bool ends = byte == '\r' ? !is_empty : byte == '\n' && !(is_empty && *after_return);
    if (ends || byte == '\n')
        *after_return = byte == '\r';
    return ends;
}

#endif
