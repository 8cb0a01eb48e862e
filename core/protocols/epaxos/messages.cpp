#include "core/protocols/epaxos/messages.h"

namespace netsplit::epaxos {
namespace {

void describe_ballot(Describer& d, Id id, Ballot ballot) {
  d.text("instance", name_of(id, &d));
  d.number("ballot", ballot);
}

void describe_decision(Describer& d, const Decision& decision) {
  d.text("command", command_text(decision.command));
  d.text("dependencies", name_of(decision.deps, &d));
}

}  // namespace

std::uint32_t bytes_of(const Decision& decision) {
  return decision.command.bytes() + 6 * static_cast<std::uint32_t>(decision.deps.highest.size());
}

void PreAccept::describe(Describer& d) const {
  describe_ballot(d, id, ballot);
  describe_decision(d, proposed);
}

void PreAcceptOk::describe(Describer& d) const {
  describe_ballot(d, id, ballot);
  d.text("dependencies", name_of(deps, &d));
}

void Accept::describe(Describer& d) const {
  describe_ballot(d, id, ballot);
  describe_decision(d, decision);
}

void AcceptOk::describe(Describer& d) const { describe_ballot(d, id, ballot); }

void Commit::describe(Describer& d) const {
  d.text("instance", name_of(id, &d));
  describe_decision(d, decision);
}

void Recover::describe(Describer& d) const { describe_ballot(d, id, ballot); }

void RecoverOk::describe(Describer& d) const {
  describe_ballot(d, id, known.ballot);
  d.text("phase", name_of(known.phase));
  if (known.phase == Phase::accepted) d.number("in ballot", known.voted_in);
  if (known.phase != Phase::initial) describe_decision(d, known.current);
}

void Validate::describe(Describer& d) const {
  describe_ballot(d, id, ballot);
  describe_decision(d, proposed);
}

void ValidateOk::describe(Describer& d) const {
  describe_ballot(d, id, ballot);
  d.flag("invalidated", invalidated);
  std::string all;
  for (const Id other : may_do_so) all.append(all.empty() ? "" : " ").append(name_of(other, &d));
  d.text("may be invalidated by", all.empty() ? "none" : all);
}

void Waiting::describe(Describer& d) const {
  d.text("instance", name_of(id, &d));
  d.number("pre-accepted unchanged by", unchanged);
}

void Remind::describe(Describer& d) const { d.text("last instances", name_of(last, &d)); }

void RemindOk::describe(Describer& d) const { d.text("last instances", name_of(last, &d)); }

void StartRecovery::options(Options& o) {
  o.node("of", of, "The server that took the command.");
  o.integer("number", number, 1, 1'000'000'000, "The number of the instance, among those of that server.");
}

void StartRecovery::describe(Describer& d) const {
  d.node("of", of);
  d.number("number", number);
}

}  // namespace netsplit::epaxos
