const { node, on, reply, send } = require("netsplit");

const seen = new Set();

on("broadcast", (message) => {
  const value = message.body.message;
  seen.add(value);
  for (const peer of node.peers) send(peer, { type: "gossip", value });
  reply(message);
});

on("gossip", (message) => seen.add(message.body.value));

on("read", (message) => reply(message, { messages: [...seen] }));
