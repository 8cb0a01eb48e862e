const { node, on, reply, send } = require("netsplit");

const seen = new Set();
// For each neighbour, the values that go into its next message.
const batches = new Map();

function learn(value, source) {
  if (seen.has(value)) return;
  seen.add(value);
  for (const [peer, values] of batches) {
    if (peer !== source) values.push(value);
  }
}

function flush() {
  for (const [peer, values] of batches) {
    if (values.length > 0) send(peer, { type: "gossip", values });
    batches.set(peer, []);
  }
}

on("init", () => {
  // In a star, no value needs more than two hops.
  const hub = node.ids[0];
  const neighbours = node.id === hub ? node.peers : [hub];
  for (const peer of neighbours) batches.set(peer, []);
  setInterval(flush, 200);
});

on("broadcast", (message) => {
  learn(message.body.message, message.src);
  reply(message);
});

on("gossip", ({ src, body }) => {
  for (const value of body.values) learn(value, src);
});

on("read", (message) => reply(message, { messages: [...seen] }));
