# SPDX-License-Identifier: Apache-2.0
"""A Maelstrom broadcast node. It forwards each item once, so a lost message can lose the item."""
import json
import sys

seen: set[int] = set()
neighbors: list[str] = []

for message in map(json.loads, sys.stdin):
    me, body = message["dest"], message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
    if body["type"] == "topology":
        neighbors = body["topology"][me]
    elif body["type"] == "read":
        reply["messages"] = sorted(seen)
    elif body["type"] in ("broadcast", "gossip") and body["message"] not in seen:
        seen.add(body["message"])
        for peer in neighbors:
            gossip = {"type": "gossip", "message": body["message"]}
            print(json.dumps({"src": me, "dest": peer, "body": gossip}))
    if "msg_id" in body:
        print(json.dumps({"src": me, "dest": message["src"], "body": reply}))
