#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/describer.h"
#include "core/base/options.h"
#include "core/protocols/alertmanager/silence.h"

namespace netsplit::alertmanager {

/// An alert as it was when its group was flushed.
struct FlushedAlert {
  promql::Labels labels;
  Time starts{};
  bool resolved = false;
  bool operator==(const FlushedAlert&) const = default;
};

/// From a server to a pager. It is sent until it is acknowledged or the flush times out.
struct Notification {
  static constexpr std::string_view kName = "notification";
  std::uint64_t id = 0;     ///< Random; the same in each retry.
  std::uint64_t group = 0;  ///< The key in the notification log, which is the same on all servers.
  std::string receiver;
  std::vector<FlushedAlert> alerts;
  Time flushed{};  ///< On the server's wall clock.
  Duration repeat_interval{};
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return static_cast<std::uint32_t>(400 + 400 * alerts.size()); }
  bool operator==(const Notification&) const = default;
};

struct Acknowledgement {
  static constexpr std::string_view kName = "notification received";
  std::uint64_t id = 0;
  void describe(Describer&) const {}
  bool operator==(const Acknowledgement&) const = default;
};

/// The last notification of one group to one pager.
struct LogEntry {
  std::vector<std::uint64_t> firing;  ///< Hashes of label sets, sorted, like the next.
  std::vector<std::uint64_t> resolved;
  Time at{};  ///< On the wall clock of the server that sent it. Of two entries, the later one wins.
  Time expires{};
  bool operator==(const LogEntry&) const = default;
};

/// What servers share, and keep on disk. Alerts are not part of it: Prometheus sends those to each server.
struct SharedState {
  static constexpr std::string_view kName = "notification log and silences";
  std::map<std::uint64_t, LogEntry> log;
  std::map<std::string, Silence> silences;  ///< By name.
  void describe(Describer& d) const;
  bool operator==(const SharedState&) const = default;
};

/// Between servers. Without news it still shows that the sender is alive.
struct Gossip {
  static constexpr std::string_view kName = "alertmanager gossip";
  SharedState news;
  bool pull = false;  ///< `news` is all that the sender has, and it asks for the same in return.
  void describe(Describer& d) const { news.describe(d); }
  std::uint32_t wire_bytes() const {
    return static_cast<std::uint32_t>(60 + 150 * (news.log.size() + news.silences.size()));
  }
  bool operator==(const Gossip&) const = default;
};

/// `amtool silence add`
struct AddSilence {
  static constexpr std::string_view kName = "add silence";
  std::string name = "silence";
  std::string matchers = R"(alertname=~".+")";
  Duration duration = 1h;
  void options(Options& o);
  void describe(Describer& d) const { d.text("matchers", matchers); }
  bool operator==(const AddSilence&) const = default;
};

/// `amtool silence expire`
struct ExpireSilence {
  static constexpr std::string_view kName = "expire silence";
  std::string name = "silence";
  void options(Options& o);
  void describe(Describer& d) const { d.text("name", name); }
  bool operator==(const ExpireSilence&) const = default;
};

/// `amtool alert add`
struct AddAlert {
  static constexpr std::string_view kName = "add alert";
  std::string labels = R"(alertname="Test")";
  Duration duration{};
  void options(Options& o);
  void describe(Describer& d) const { d.text("labels", labels); }
  bool operator==(const AddAlert&) const = default;
};

}  // namespace netsplit::alertmanager
