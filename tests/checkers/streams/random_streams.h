#pragma once
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/rng.h"
#include "core/checkers/streams/streams.h"

namespace netsplit::checkers::streams {

struct RandomStreams {
  std::size_t operations = 400;
  std::size_t processes = 5;
  std::size_t records_in_key = 30;  ///< about; then the key is given up for a new one
  std::size_t most_steps = 4;       ///< of an operation
  bool groups = false;              ///< consumers subscribe, and are moved about
  Offset first_offset = 0;
  Offset widest_gap = 2;
  /// Planted once, in the second half: lost_write, duplicate, aborted_read, or int_poll_skip.
  std::optional<Anomaly> fault{};
};

/// Writes in EDN what clients see of a sound log with transactions. These write between one another, a tenth of them fail,
/// some end unknown, and a poll stops at the first record of an open one. At the end somebody polls everything.
class StreamWriter {
 public:
  StreamWriter(const RandomStreams& how, std::uint64_t seed);
  std::string write() &&;

 private:
  enum class Fate : std::uint8_t { open, committed, aborted };
  struct Entry {
    Offset offset;
    std::size_t value;
    Fate fate;
  };
  struct Send {
    std::size_t key;
    std::size_t value;
  };
  using Positions = std::map<std::size_t, std::size_t>;  ///< by key: the next entry
  struct Client {
    std::size_t process = 0;
    Positions at;
    Positions before;                        ///< the operation under way
    std::vector<std::optional<Send>> steps;  ///< nothing: a poll
    std::vector<std::string> told;
    std::size_t done = 0;
    std::vector<std::pair<std::size_t, std::size_t>> written;  ///< key and entry
    std::string moved;                                         ///< keys
  };

  bool one_in(std::uint64_t n) { return rng_.below(n) == 0; }
  std::size_t below(std::size_t n) { return static_cast<std::size_t>(rng_.below(n)); }
  bool plants(Anomaly fault);
  void say(const Client& client, std::string_view type, std::string_view f, std::string_view value,
           std::string_view more = {});
  void assign(Client& client, const std::vector<std::size_t>& keys, bool rewinds);
  void begin(Client& client);
  void invoke(Client& client);
  void step(Client& client, bool faithful);
  std::string poll(Client& client, std::size_t most, bool faithful);
  Offset append(Client& client, const Send& send);
  void end(Client& client, std::string_view type);
  void drain();

  RandomStreams how_;
  Rng rng_;
  std::string text_;
  std::size_t events_ = 0;
  std::size_t values_ = 0;
  std::size_t processes_ = 0;
  std::vector<std::vector<Entry>> logs_;
  std::vector<std::size_t> busy_;  ///< keys
};

inline StreamWriter::StreamWriter(const RandomStreams& how, std::uint64_t seed)
    : how_(how), rng_{seed}, logs_(3), busy_{0, 1, 2} {}

inline bool StreamWriter::plants(Anomaly fault) {
  if (how_.fault != fault || events_ < how_.operations) return false;
  how_.fault.reset();
  return true;
}

inline void StreamWriter::say(const Client& client, std::string_view type, std::string_view f, std::string_view value,
                              std::string_view more) {
  text_ += fmt::format("{{:index {}, :time {}, :type :{}, :process {}, :f :{}, :value [{}]{}}}\n", events_,
                       std::uint64_t{events_} * 250'000, type, client.process, f, value, more);
  ++events_;
}

inline void StreamWriter::assign(Client& client, const std::vector<std::size_t>& keys, bool rewinds) {
  Positions at;
  std::string names;
  for (const std::size_t key : keys) {
    at[key] = rewinds ? 0 : client.at.contains(key) ? client.at[key] : below(logs_[key].size() + 1);
    names += fmt::format("{} ", key);
  }
  client.at = std::move(at);
  for (const char* type : {"invoke", "ok"})
    say(client, type, how_.groups && !rewinds ? "subscribe" : "assign", names,
        rewinds ? ", :seek-to-beginning? true" : "");
}

inline void StreamWriter::begin(Client& client) {
  if (client.at.empty() || one_in(16)) return assign(client, {busy_[0], busy_[1 + below(2)]}, one_in(10));
  if (how_.groups && one_in(5))
    for (auto& [key, next] : client.at) next = below(logs_[key].size() + 1);
  for (std::size_t n = 1 + below(how_.most_steps); n > 0; --n) {
    std::size_t& key = busy_[below(busy_.size())];
    if (logs_[key].size() >= how_.records_in_key) {
      key = logs_.size();
      logs_.emplace_back();
    }
    client.steps.push_back(one_in(2) ? std::optional(Send{key, ++values_}) : std::nullopt);
  }
  invoke(client);
}

inline void StreamWriter::invoke(Client& client) {
  std::string all;
  for (const auto& send : client.steps)
    all += client.told.emplace_back(send ? fmt::format("[:send {} {}]", send->key, send->value) : "[:poll]");
  client.before = client.at;
  say(client, "invoke", "txn", all);
}

inline Offset StreamWriter::append(Client& client, const Send& send) {
  std::vector<Entry>& log = logs_[send.key];
  const Offset offset = log.empty() ? how_.first_offset : log.back().offset + 1 + rng_.below(how_.widest_gap + 1);
  client.written.emplace_back(send.key, log.size());
  log.push_back({offset, send.value, Fate::open});
  return offset;
}

inline std::string StreamWriter::poll(Client& client, std::size_t most, bool faithful) {
  std::string all;
  for (auto& [key, next] : client.at) {
    if (!faithful && how_.groups && one_in(20)) {
      next = below(logs_[key].size() + 1);
      client.moved += fmt::format("{} ", key);
    }
    std::vector<Entry> given;
    for (; next < logs_[key].size() && logs_[key][next].fate != Fate::open && given.size() < most; ++next)
      if (logs_[key][next].fate == Fate::committed) given.push_back(logs_[key][next]);
    if (given.empty()) continue;
    if (faithful && given.size() > 2 && client.at.size() == 1 && plants(Anomaly::int_poll_skip)) {
      // Nobody else may have polled it, and then the history would not know of it.
      const Entry left_out = given[1];
      given.erase(given.begin() + 1);
      const Client witness{.process = processes_++};
      say(witness, "invoke", "poll", "[:poll]");
      say(witness, "ok", "poll", fmt::format("[:poll {{{} [[{} {}]]}}]", key, left_out.offset, left_out.value));
    }
    all += fmt::format("{} [", key);
    for (const Entry& entry : given) all += fmt::format("[{} {}]", entry.offset, entry.value);
    all += "] ";
  }
  return "[:poll {" + all + "}]";
}

inline void StreamWriter::step(Client& client, bool faithful) {
  const auto& send = client.steps[client.done];
  client.told[client.done++] = send ? fmt::format("[:send {} [{} {}]]", send->key, append(client, *send), send->value)
                                    : poll(client, faithful ? logs_.size() * how_.records_in_key : below(6), faithful);
}

inline void StreamWriter::end(Client& client, std::string_view type) {
  bool commits = type == "ok" || (type == "info" && client.done == client.steps.size() && one_in(2));
  if (!client.written.empty() && type == "fail" && plants(Anomaly::aborted_read)) commits = true;
  if (!client.written.empty() && type == "ok" && plants(Anomaly::lost_write)) commits = false;
  if (!client.written.empty() && type == "ok" && plants(Anomaly::duplicate)) {
    const auto [key, entry] = client.written.back();
    append(client, {key, logs_[key][entry].value});
  }
  for (const auto& [key, entry] : client.written) logs_[key][entry].fate = commits ? Fate::committed : Fate::aborted;
  std::string all;
  for (const std::string& told : client.told) all += told;
  say(client, type, "txn", all, client.moved.empty() ? "" : ", :rebalance-log [{:keys [" + client.moved + "]}]");
  if (type == "info" && one_in(2))
    client = {.process = processes_++};
  else
    client = {.process = client.process, .at = type == "ok" || (type == "info" && commits) ? client.at : client.before};
}

/// A last record in each key shows what was lost before it.
inline void StreamWriter::drain() {
  Client last{.process = processes_++};
  for (std::size_t key = 0; key < logs_.size(); ++key) {
    assign(last, {key}, true);
    for (const bool sends : {true, false}) {
      last.steps = {sends ? std::optional(Send{key, ++values_}) : std::nullopt};
      invoke(last);
      step(last, true);
      end(last, "ok");
    }
  }
}

inline std::string StreamWriter::write() && {
  std::vector<Client> clients(how_.processes);
  for (Client& client : clients) client.process = processes_++;
  while (events_ < 2 * how_.operations) {
    Client& client = clients[below(clients.size())];
    if (client.steps.empty())
      begin(client);
    else if (one_in(20))
      end(client, one_in(4) ? "info" : "fail");
    else if (client.done < client.steps.size())
      step(client, false);
    else
      end(client, "ok");
  }
  for (Client& client : clients)
    if (!client.steps.empty()) end(client, "fail");
  drain();
  return std::move(text_);
}

inline std::string random_streams(const RandomStreams& how, std::uint64_t seed) {
  return StreamWriter(how, seed).write();
}

}  // namespace netsplit::checkers::streams
