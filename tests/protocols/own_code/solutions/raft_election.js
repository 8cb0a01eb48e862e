const { node, on, reply, send, reportRaft } = require("netsplit");

let term = 0;
let votedFor = null;
let role = "follower";
let leader = null; // of this term, if we know it
let votes = new Set();
let timer;

reportRaft(() => ({ term, votedFor, role }));

const isMajority = (count) => count > node.ids.length / 2;

function resetTimer() {
  clearTimeout(timer);
  timer = setTimeout(campaign, 500 + Math.random() * 500);
}

// A newer term makes any node a follower.
function observe(newTerm) {
  if (newTerm <= term) return;
  term = newTerm;
  votedFor = null;
  leader = null;
  role = "follower";
}

function campaign() {
  resetTimer();
  if (role === "leader") return;
  observe(term + 1);
  role = "candidate";
  votedFor = node.id;
  votes = new Set();
  const request = { type: "request_vote", term };
  for (const peer of node.peers) send(peer, request);
  countVote(node.id);
}

on("request_vote", ({ src, body }) => {
  observe(body.term);
  if (body.term < term) return;
  if (votedFor !== null && votedFor !== src) return;
  votedFor = src;
  resetTimer();
  send(src, { type: "vote", term: body.term });
});

on("vote", ({ src, body }) => {
  if (body.term === term) countVote(src);
});

function countVote(voter) {
  votes.add(voter);
  if (role !== "candidate" || !isMajority(votes.size)) return;
  role = "leader";
  leader = node.id;
  heartbeat();
}

function heartbeat() {
  if (role !== "leader") return;
  for (const peer of node.peers) send(peer, { type: "append", term });
}

on("append", ({ src, body }) => {
  observe(body.term);
  if (body.term !== term) return;
  role = "follower";
  leader = src;
  resetTimer();
});

on("leader", (message) => reply(message, { term, leader }));

on("init", () => {
  resetTimer();
  setInterval(heartbeat, 200);
});
