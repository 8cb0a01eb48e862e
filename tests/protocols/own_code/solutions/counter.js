const { node, on, reply, send } = require("netsplit");

// A G-counter: each node adds only to its own total, so the larger of
// two copies of that total is the newer one.
const totals = {};

function gossip() {
  for (const peer of node.peers) send(peer, { type: "gossip", totals });
}

on("init", () => setInterval(gossip, 1000));

on("add", (message) => {
  totals[node.id] = (totals[node.id] ?? 0) + message.body.delta;
  reply(message);
});

on("gossip", (message) => {
  for (const [id, total] of Object.entries(message.body.totals)) {
    totals[id] = Math.max(totals[id] ?? 0, total);
  }
});

on("read", (message) => {
  const value = Object.values(totals).reduce((a, b) => a + b, 0);
  reply(message, { value });
});
