# SPDX-License-Identifier: Apache-2.0
"""List-append transactions on PostgreSQL. PGOPTIONS sets their isolation level."""
import psycopg2
from sql_client import Client

ROLLBACKS = {"40001", "40P01"}  # serialization failure, deadlock

Client(
    connect=lambda: psycopg2.connect(connect_timeout=2, tcp_user_timeout=5000,
                                     keepalives_idle=2, keepalives_interval=1),
    error=psycopg2.Error,
    append="INSERT INTO lists VALUES (%(key)s, %(item)s)"
           " ON CONFLICT (id) DO UPDATE SET items = lists.items || %(item)s",
    is_rollback=lambda error: getattr(error, "pgcode", None) in ROLLBACKS,
).serve()
