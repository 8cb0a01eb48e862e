const { node, on, reply, send } = require("netsplit");

const seen = new Set();
// For each peer, the values that it has not acknowledged.
const pending = {};

function gossip() {
  for (const peer of node.peers) {
    const values = [...pending[peer]];
    if (values.length > 0) send(peer, { type: "gossip", values });
  }
}

on("init", () => {
  for (const peer of node.peers) pending[peer] = new Set();
  setInterval(gossip, 1000);
});

on("broadcast", (message) => {
  seen.add(message.body.message);
  for (const peer of node.peers) pending[peer].add(message.body.message);
  reply(message);
});

on("gossip", ({ src, body }) => {
  for (const value of body.values) seen.add(value);
  send(src, { type: "ack", values: body.values });
});

on("ack", ({ src, body }) => {
  for (const value of body.values) pending[src].delete(value);
});

on("read", (message) => reply(message, { messages: [...seen] }));
