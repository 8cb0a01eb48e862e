const { on, reply, rpc } = require("netsplit");

// Reads a key of the store. Error 20 means that it does not exist yet.
async function read(key, fallback) {
  try {
    return (await rpc("lin-kv", { type: "read", key })).value;
  } catch (error) {
    if (error.code !== 20) throw error;
    return fallback;
  }
}

// Returns false if another node has changed the value first.
async function compareAndSet(key, from, to) {
  const body = { type: "cas", key, from, to, create_if_not_exists: true };
  try {
    await rpc("lin-kv", body);
    return true;
  } catch (error) {
    if (error.code !== 22) throw error;
    return false;
  }
}

// A log is an array in the store. A record's offset is its index.
on("send", async (message) => {
  const key = `log-${message.body.key}`;
  let log;
  do {
    log = await read(key, []);
  } while (!(await compareAndSet(key, log, [...log, message.body.msg])));
  reply(message, { offset: log.length });
});

on("poll", async (message) => {
  const msgs = {};
  for (const [key, start] of Object.entries(message.body.offsets)) {
    const log = await read(`log-${key}`, []);
    msgs[key] = log.map((msg, offset) => [offset, msg]).slice(start);
  }
  reply(message, { msgs });
});

on("commit_offsets", async (message) => {
  for (const [key, value] of Object.entries(message.body.offsets)) {
    await rpc("lin-kv", { type: "write", key: `commit-${key}`, value });
  }
  reply(message);
});

on("list_committed_offsets", async (message) => {
  const offsets = {};
  for (const key of message.body.keys) {
    const offset = await read(`commit-${key}`, null);
    if (offset !== null) offsets[key] = offset;
  }
  reply(message, { offsets });
});
