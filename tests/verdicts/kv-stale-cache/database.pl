# SPDX-License-Identifier: Apache-2.0
require './Pair.pm';

%values = split ' ', load('values');
serve(sub {
    my ($verb, $key, $value) = @_;
    return $values{$key} // 'null' if $verb eq 'read';
    $values{$key} = $value;
    save('values', join ' ', %values);
    return $value;
});
