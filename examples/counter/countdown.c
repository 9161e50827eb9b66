/* SPDX-License-Identifier: Apache-2.0 */
#include <assert.h>
#include <stdio.h>
#include <unistd.h>

int counter;

int main(void)
{
    for (FILE *log = fopen("/tmp/log", "w");; fflush(log)) {
        sleep(1);
        counter++;
        assert(counter < 5);
        fprintf(log, "%d\n", 5 - counter);
    }
}
