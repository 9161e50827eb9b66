/* SPDX-License-Identifier: Apache-2.0 */
/* Bug: the first start after an interrupted write aborts. The second succeeds, which hides it. */
#include <assert.h>
#include <fcntl.h>
#include <unistd.h>

int FIXED = 0;

int main(void)
{
    const int was_interrupted = unlink("draft") == 0;
    assert(FIXED || !was_interrupted);
    sleep(1);
    close(open("draft", O_WRONLY | O_CREAT, 0600));
    sync();
    sleep(1);
    unlink("draft");
    sync();
    pause();
}
