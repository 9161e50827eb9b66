// SPDX-License-Identifier: Apache-2.0
// Answers its peer, and calls it every second.
require("http").createServer((_, response) => response.end("pong")).listen(8000);
const peer = process.env.MUSTER_NODE === "n1" ? "n2" : "n1";
setInterval(async () => {
    try {
        const response = await fetch(`http://${peer}:8000`, { signal: AbortSignal.timeout(900) });
        console.log("got", await response.text(), Math.random(), crypto.randomUUID());
    } catch (error) {
        console.log(error.name, error.message);
    }
}, 1000);
