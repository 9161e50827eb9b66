# SPDX-License-Identifier: Apache-2.0
"""List-append transactions on the MariaDB or Galera server that the argument names.

Every error from COMMIT counts as unknown: a Galera server may have sent the writes to its peers.
"""
import sys

import pymysql
from sql_client import Client

Client(
    connect=lambda: pymysql.connect(host=sys.argv[1], user="test", database="test",
                                    connect_timeout=2, read_timeout=5),
    error=pymysql.Error,
    append="INSERT INTO lists VALUES (%(key)s, %(item)s)"
           " ON DUPLICATE KEY UPDATE items = CONCAT(items, %(item)s)",
).serve()
