#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# The databases of the example: three PostgreSQL servers on this machine, in ./db-n1 to ./db-n3.
# On separate machines, `fence` must work without the primary's help, as a power switch does.
set -eu
for directory in /usr/lib/postgresql/*/bin; do PATH=$directory:$PATH; done
export PGHOST=127.0.0.1 PGUSER=postgres PGCONNECT_TIMEOUT=2

sql() {
    psql -XAtq -p "$(cat "$1.port")" -c "$2"
}

start() {
    echo "$2" >"$1.port"
    pg_ctl start -s -D "db-$1" -l "$1.log" -o "-h $PGHOST -p $2 -k ''"
}

health() {
    sql "$1" "SELECT json_build_object('status', 'UP', 'numbers', json_build_object(
        'writable', (NOT pg_is_in_recovery())::int,
        'position', CASE WHEN pg_is_in_recovery()
                    THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
                    ELSE pg_current_wal_lsn() END - '0/0'))" || echo '{"status": "DOWN"}'
}

# The policy repeats an action whose result it does not know, so each one is idempotent.
case ${1:-${MUSTER_ACTION:-}} in
init)
    initdb -D db-n1 -U postgres -A trust --no-sync >/dev/null
    echo "wal_keep_size = 256MB" >>db-n1/postgresql.conf
    start n1 "$2"
    for standby in n2 n3; do pg_basebackup -D "db-$standby" -p "$2" -R -c fast --no-sync; done
    start n2 "$3"
    start n3 "$4"
    ;;
watch)
    while health "$2" >"$2.json.new"; do
        mv "$2.json.new" "$2.json"
        sleep 0.5
    done
    ;;
sql) sql "$2" "$3" ;;
fence)
    if pg_ctl status -D "db-$MUSTER_SUBJECT" >/dev/null; then
        pg_ctl stop -s -D "db-$MUSTER_SUBJECT" -m fast
    fi
    touch "db-$MUSTER_SUBJECT/standby.signal" # a restart takes no writes
    ;;
promote)
    [ "$(sql "$MUSTER_SUBJECT" \
        'SELECT CASE WHEN pg_is_in_recovery() THEN pg_promote() ELSE true END')" = t ]
    ;;
follow)
    primary="host=$PGHOST port=$(cat "$MUSTER_PARAMS.port") user=$PGUSER"
    sql "$MUSTER_SUBJECT" "ALTER SYSTEM SET primary_conninfo = '$primary'"
    pg_ctl reload -s -D "db-$MUSTER_SUBJECT"
    ;;
*)
    echo "usage: $0 init PORT PORT PORT | watch NODE | sql NODE STATEMENT" >&2
    exit 64
    ;;
esac
