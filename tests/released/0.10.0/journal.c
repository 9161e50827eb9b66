/* SPDX-License-Identifier: Apache-2.0 */
/* A crash leaves the journal behind. The next start aborts on it, and the one after that works. */
#include <assert.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

int main(void)
{
    const int was_clean = unlink("/journal") != 0;
    assert(was_clean);
    close(creat("/journal", 0600));
    sync();
    dprintf(1, "up\n");
    sleep(2);
    unlink("/journal");
    sync();
    pause();
}
