#include "core/protocols/parts/storage/log_facts.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "core/contracts/kv.h"

namespace netsplit::parts {

facts::LogEntry command_fact(Index position, Term term, std::string_view era, const Value& command) {
  facts::LogEntry fact{position, term, {}, {}, fmt::format("{} {}", era, term), term - std::min<Term>(term, 1)};
  fact.short_group = std::to_string(term);
  if (const auto* request = command.as<kv::Request>()) {
    fact.text = kv::brief(request->op);
    fact.short_text = request->op.value;
    // Values are padded with dots to their configured size.
    for (std::string* text : {&fact.text, &fact.short_text}) text->erase(text->find_last_not_of('.') + 1);
    if (fact.short_text.size() > 5) fact.short_text = request->op.key;
  } else if (command) {
    fact.text = command.name();
  }
  return fact;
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
