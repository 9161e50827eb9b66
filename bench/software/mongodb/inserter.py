# SPDX-License-Identifier: Apache-2.0
"""Forms the replica set, and inserts a document every second."""
import time

import pymongo

hosts = ["mongo1:27017", "mongo2:27017", "mongo3:27017"]
pymongo.MongoClient(hosts[0], directConnection=True).admin.command("replSetInitiate", {
    "_id": "rs", "members": [{"_id": i, "host": h} for i, h in enumerate(hosts)],
    "settings": {"electionTimeoutMillis": 3000, "heartbeatIntervalMillis": 1000}})
db = pymongo.MongoClient(hosts, replicaSet="rs", w="majority", timeoutMS=2000).d
while True:
    try:
        db.c.insert_one({})
        print("inserted")
    except pymongo.errors.PyMongoError as error:
        print(type(error).__name__)
    time.sleep(1)
