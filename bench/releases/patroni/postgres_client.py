# SPDX-License-Identifier: Apache-2.0
"""Performs a `set` workload on whichever server accepts writes."""
import json
import sys
from typing import Any

import psycopg2


def connect() -> Any:
    new = psycopg2.connect(host="pg1,pg2,pg3", user="postgres", target_session_attrs="read-write",
                           connect_timeout=2, keepalives_idle=2, keepalives_interval=1,
                           tcp_user_timeout=4000)
    new.autocommit = True
    new.cursor().execute("create table if not exists items (item int)")
    new.notices.clear()
    return new


db = None
for op in map(json.loads, sys.stdin):
    result = {"id": op["id"], "type": "ok"}
    try:
        db = db or connect()
        cursor = db.cursor()
        if op["f"] == "add":
            cursor.execute("insert into items values (%s)", [op["value"]])
        else:
            cursor.execute("select item from items")
            result["value"] = [item for item, in cursor]
        if db.notices:  # such as "canceling wait for synchronous replication"
            raise psycopg2.Error(db.notices[0])
    except psycopg2.Error as error:
        db = cursor = None
        result.update(type="info", error=str(error))
    print(json.dumps(result))
