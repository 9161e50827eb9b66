# SPDX-License-Identifier: Apache-2.0
# Bug: idempotency keys are kept only in memory, so a retry after a restart charges again.
require './Pair.pm';
$FIXED = 0;

%charges = split ' ', load('charges');
%seen = %charges if $FIXED;
serve(sub {
    my ($order) = @_;
    unless ($seen{$order}++) {
        $charges{$order}++;
        save('charges', join ' ', %charges);
    }
    return $charges{$order};
});
