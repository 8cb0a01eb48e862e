#include "core/protocols/kafka/messages.h"

#include "core/protocols/kafka/controller_messages.h"
#include "core/protocols/kafka/groups/share_messages.h"
#include "core/protocols/kafka/transaction_messages.h"

namespace netsplit::kafka {
namespace {

template <class... Messages>
struct Table {
  static const Header* header_of(const Value& message) {
    const Header* header = nullptr;
    static_cast<void>(((header = message.as<Messages>() ? &message.as<Messages>()->header : nullptr) || ...));
    return header;
  }
  static Value with(const Value& message, const Header& header) {
    Value other;
    match(message, [&](const Messages& m) { other = addressed({kNobody, header}, m); }...);
    return other;
  }
};
using Requests = Table<Fetch, Produce, Metadata, ListOffsets, RegisterBroker, BrokerHeartbeat, FetchMetadata,
                       AlterPartition, CreateTopics, JoinGroup, SyncGroup, GroupHeartbeat, LeaveGroup,
                       ConsumerGroupHeartbeat, OffsetCommit, OffsetFetch, InitProducerId, AddPartitionsToTxn, EndTxn,
                       WriteTxnMarkers, ShareFetch, ShareAcknowledge, ReadShareState, WriteShareState>;
using Responses = Table<FetchResponse, ProduceResponse, Refused, Accepted, MetadataResponse, Offsets, Joined,
                        Assignment, ProducerEpoch, ShareFetchResponse, ShareState>;

constexpr std::size_t kPartsShown = 8;

/// A field for each of the first few parts, named as its partition. Those of which `say` has nothing to say don't count.
template <class Part, class Say>
void describe_parts(const Header& header, const std::vector<Part>& parts, Describer& d, const Say& say) {
  std::size_t told = 0;
  for (const Part& part : parts)
    if (const std::string text = say(part); !text.empty() && told++ < kPartsShown)
      d.text(header.name_of(part.partition), text);
  if (told > kPartsShown) d.number("further partitions", as_number(told - kPartsShown));
}

void describe_positions(const Header& header, const std::vector<Position>& positions, Describer& d) {
  describe_parts(header, positions, d,
                 [](const Position& p) { return p.offset == kNone ? "none" : std::to_string(p.offset); });
}

std::string names_of(const Header& header, const Partitions& partitions) {
  std::string names;
  for (std::size_t i = 0; i < std::min(partitions.size(), kPartsShown); ++i)
    names += (i == 0 ? "" : " ") + header.name_of(partitions[i]);
  return partitions.size() > kPartsShown ? names + " ..." : names;
}

template <class Part>
const Part* part_in(const std::vector<Part>& sorted, PartitionId id) {
  const auto at = std::partition_point(sorted.begin(), sorted.end(), [&](const Part& p) { return p.partition < id; });
  return at != sorted.end() && at->partition == id ? &*at : nullptr;
}

}  // namespace

const Header* header_of_request(const Value& message) { return Requests::header_of(message); }
const Header* header_of_response(const Value& message) { return Responses::header_of(message); }
Value with_header(const Value& request, const Header& header) { return Requests::with(request, header); }

void Metadata::describe(Describer& d) const { d.number("topics", as_number(topics.size())); }

void Produce::describe(Describer& d) const {
  d.text("acks", acks == Acks::all ? "all" : acks == Acks::leader ? "1" : "0");
  describe_parts(header, parts, d, [](const Part& p) {
    const Batch& batch = *p.batch.as<Batch>();
    return std::to_string(batch.count) + (batch.count == 1 ? " record" : " records") +
           (batch.producer == kNone ? "" : ", sequence " + std::to_string(batch.sequence));
  });
}

std::uint32_t Produce::wire_bytes() const {
  std::uint32_t bytes = 60;
  for (const Part& p : parts) bytes += p.batch.bytes();
  return bytes;
}

void ProduceResponse::describe(Describer& d) const {
  describe_parts(header, parts, d, [](const Part& p) {
    return p.error == Error::none ? "offset " + std::to_string(p.base) : std::string(name_of(p.error));
  });
  if (throttle > Duration{}) d.duration("throttle", throttle, Tone::waiting);
}

const Fetch::Part* Fetch::part(PartitionId id) const { return part_in(parts, id); }
const FetchResponse::Part* FetchResponse::part(PartitionId id) const { return part_in(parts, id); }

void Fetch::describe(Describer& d) const {
  d.text("by", by_follower() ? "follower" : "consumer");
  describe_parts(header, parts, d, [&](const Part& p) {
    const bool unused = p.offset == 0 && header.name_of(p.partition).starts_with("__");
    return unused ? "" : "from " + std::to_string(p.offset);
  });
}

void FetchResponse::describe(Describer& d) const {
  describe_parts(header, parts, d, [](const Part& p) {
    if (p.error != Error::none) return std::string(name_of(p.error));
    if (p.diverging)
      return "epoch " + std::to_string(p.diverging->epoch) + " ends at " + std::to_string(p.diverging->end);
    std::string mark = "high watermark " + std::to_string(p.high_watermark);
    if (p.batches.empty()) return mark;
    return "offsets " + std::to_string(p.batches[0].base) + " to " + std::to_string(p.batches.back().end() - 1) + ", " +
           mark;
  });
  if (throttle > Duration{}) d.duration("throttle", throttle, Tone::waiting);
}

void Offsets::describe(Describer& d) const { describe_positions(header, positions, d); }

void AlterPartition::describe(Describer& d) const {
  describe_parts(header, parts, d, [&](const Part& p) {
    std::string isr = "ISR";
    for (const auto& member : p.isr) isr += " " + d.node_name(member.first);
    return isr;
  });
}

void MemberOf::describe(Describer& d) const {
  d.text("group", group);
  if (epoch != kNone) d.number("epoch", epoch);
}

void Assignment::describe(Describer& d) const {
  d.number("epoch", epoch);
  d.text("partitions", names_of(header, partitions));
}

void OffsetCommit::describe(Describer& d) const {
  member.describe(d);
  if (by.producer != kNone) d.text("transactional id", by.id);
  describe_positions(header, positions, d);
}

void ShareAcknowledge::describe(Describer& d) const {
  const auto say = [&](std::string_view name, Acknowledgement how) {
    const auto count = std::count_if(records.begin(), records.end(), [&](const auto& r) { return r.second == how; });
    if (count > 0) d.number(name, count, "records");
  };
  d.text("partition", header.name_of(partition));
  say("accept", Acknowledgement::accept);
  say("release", Acknowledgement::release);
  say("reject", Acknowledgement::reject);
}

void ShareState::describe(Describer& d) const {
  d.text("group", group);
  if (start != kNone) d.number("start offset", start);
}

void AddPartitionsToTxn::describe(Describer& d) const {
  d.text("partitions", names_of(header, partitions));
  d.flag("verify only", verify_only);
}

}  // namespace netsplit::kafka
