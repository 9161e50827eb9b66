# SPDX-License-Identifier: Apache-2.0
# Reads the trace.
while (<>) {
    die "invoice $1 was issued twice\n" if /"printed".*"invoice (\d+)"/ && $seen{$1}++;
}
