#include "core/protocols/parts/storage/log_facts.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "core/base/hash.h"

namespace netsplit::parts {
namespace {

facts::LogEntry op_fact(Index position, Term term, std::string_view era, const kv::Op* op, std::string_view otherwise) {
  facts::LogEntry fact{position, term, std::string(otherwise), {}, {}, term - std::min<Term>(term, 1)};
  if (!era.empty()) {
    fact.group = fmt::format("{} {}", era, term);
    fact.short_group = std::to_string(term);
  }
  if (!op) return fact;
  fact.text = kv::brief(*op);
  fact.short_text = op->value;
  // Values are padded with dots to their configured size.
  for (std::string* text : {&fact.text, &fact.short_text}) text->erase(text->find_last_not_of('.') + 1);
  if (fact.short_text.size() > 5) fact.short_text = op->key;
  return fact;
}

}  // namespace

facts::LogEntry command_fact(Index position, Term term, std::string_view era, const Value& command) {
  const auto* request = command.as<kv::Request>();
  return op_fact(position, term, era, request ? &request->op : nullptr, command ? command.name() : std::string_view());
}

void add_decided(facts::LogCopy& copy, Index position, Term term, std::string_view era, const kv::Op* op,
                 std::string_view otherwise) {
  facts::LogEntry& entry = copy.entries.emplace_back(op_fact(position, term, era, op, otherwise));
  // Replicas may learn one decision in different terms, and only a broken protocol decides two commands at one position.
  entry.version = fnv1a(entry.text);
  copy.end = position + 1;
}

facts::LogCopy copy_fact(const Log& log, Index durable, EntryFact entry_fact) {
  const Index last = log.last_index();
  facts::LogCopy copy{{}, {}, last + 1};
  for (Index i = std::max(log.base, last - std::min(last, facts::LogCopy::kMostEntries)) + 1; i <= last; ++i)
    copy.entries.emplace_back(entry_fact(i, log.at(i))).durable = i <= durable;
  return copy;
}

void add_transfers(Index after, const AppendLog<Entry>& entries, EntryFact entry_fact,
                   std::vector<facts::LogTransfer>& out) {
  for (std::size_t i = 0; i < std::min<std::size_t>(entries.size(), facts::LogCopy::kMostEntries); ++i)
    out.push_back({{}, entry_fact(after + 1 + i, entries[i])});
}

void read_kv_request(const Value& message, std::vector<facts::LogRequest>& out) {
  if (const auto* request = message.as<kv::Request>()) out.push_back({{}, request->op.kind != kv::OpKind::get});
}

}  // namespace netsplit::parts
