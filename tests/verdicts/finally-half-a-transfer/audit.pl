# SPDX-License-Identifier: Apache-2.0
# Names its failure only in a JUnit report.
require './Pair.pm';

($from, $to) = split ' ', read_file('accounts') || '100 0';
$total = $from + $to;
$failure = qq(<failure message="the total is $total"/>) if $total != 100;
write_file('audit.xml', qq(<testsuite><testcase name="balanced">$failure</testcase></testsuite>));
exit($failure ? 1 : 0);
