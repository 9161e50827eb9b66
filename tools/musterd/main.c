/* SPDX-License-Identifier: Apache-2.0 */
/* musterd runs one member of a cluster on a real machine. */
#include "live/daemon_main.h"

int main(int argc, char **argv)
{
    return muster_daemon_main(argc, argv);
}
