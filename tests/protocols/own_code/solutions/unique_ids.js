const { node, on, reply } = require("netsplit");

// This differs after each restart, as long as the clock never goes back.
const startedAt = Date.now();
let count = 0;

on("generate", (message) => {
  count += 1;
  reply(message, { id: `${node.id}-${startedAt}-${count}` });
});
