# Contention is enough; the bug needs no fault.
