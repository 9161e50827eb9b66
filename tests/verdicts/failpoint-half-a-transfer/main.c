/* SPDX-License-Identifier: Apache-2.0 */
/* Moves money between two accounts in a mapped file, without a system call between the stores. */
#include <assert.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

int FIXED = 0;

struct bank {
    int current;
    struct {
        int from, to;
    } copy[2];
};

static void credit(int *account)
{
    ++*account;
}

int main(void)
{
    const int fd = open("bank", O_RDWR | O_CREAT, 0600);
    assert(ftruncate(fd, sizeof(struct bank)) == 0);
    struct bank *b = mmap(NULL, sizeof *b, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    assert(b->copy[b->current].from + b->copy[b->current].to == 0);
    for (;;) {
        sleep(1);
        const int next = FIXED ? !b->current : b->current;
        b->copy[next] = b->copy[b->current];
        b->copy[next].from--;
        credit(&b->copy[next].to);
        b->current = next;
    }
}
