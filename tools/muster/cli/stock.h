/* SPDX-License-Identifier: Apache-2.0 */
/* The stock configs of `muster fuzz --nodes N`: the files of scenarios/stock, compiled into the
 * program. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_STOCK_H
#define MUSTER_TOOLS_MUSTER_CLI_STOCK_H

struct muster_stock {
    const char *name;
    const char *text; /* a scenario that uses ${NODES}, the number of members */
};

extern const struct muster_stock muster_stocks[]; /* ends with a null name */

#endif
