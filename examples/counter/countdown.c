/* SPDX-License-Identifier: Apache-2.0 */
#include <stdio.h>
#include <unistd.h>

int counter;

int main(void)
{
    for (FILE *log = fopen("/tmp/log", "w");; fflush(log)) {
        sleep(1);
        fprintf(log, "%d\n", 60 / (5 - ++counter));
    }
}
