/* SPDX-License-Identifier: Apache-2.0 */
/* What to do when nobody reads the output any more, as in `muster run … | head`. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_LOST_READER_H
#define MUSTER_TOOLS_MUSTER_CLI_LOST_READER_H

/* Whether writing to standard output has failed because its reader has gone. */
bool muster_reader_has_gone(void);
/* End without a word, by SIGPIPE, as other tools do then. */
_Noreturn void muster_end_unread(void);

#endif
