#pragma once
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/value.h"
#include "core/contracts/facts/log.h"
#include "core/contracts/kv.h"
#include "core/protocols/parts/storage/log.h"

// What the families that replicate a key-value store share of their facts.
namespace netsplit::parts {

/// `era` is the family's word for a term. A command that is no kv::Request is shown by its name.
facts::LogEntry command_fact(Index position, Term term, std::string_view era, const Value& command);

/// Appends to a copy that has only what is decided. In such protocols a leader need not have all of that, so its log tells neither a
/// commit line nor a lost entry. `op` is null for what `otherwise` names. Without an `era`, `term` only chooses the hue.
void add_decided(facts::LogCopy& copy, Index position, Term term, std::string_view era, const kv::Op* op,
                 std::string_view otherwise);

using EntryFact = facts::LogEntry (*)(Index, const Entry&);
/// The log's last entries and its end. Those after `durable` are only in memory.
facts::LogCopy copy_fact(const Log& log, Index durable, EntryFact entry_fact);
/// For a message with the entries that follow the position `after`.
void add_transfers(Index after, const AppendLog<Entry>& entries, EntryFact entry_fact,
                   std::vector<facts::LogTransfer>& out);

void read_kv_request(const Value& message, std::vector<facts::LogRequest>& out);

}  // namespace netsplit::parts
