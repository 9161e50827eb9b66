# SPDX-License-Identifier: Apache-2.0
require './Pair.pm';

-e "segment-$_" or die "segment $_ is missing\n" for 1 .. read_file('manifest') + 0;
