# SPDX-License-Identifier: Apache-2.0
require './Pair.pm';

serve(sub { "entry$_[0]" });
