#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/rng.h"
#include "core/edit/reduction.h"

namespace netsplit {
namespace {

using Document = nlohmann::ordered_json;

/// Aims the fault at one of these nodes.
void retarget_fault(Document& fault, std::vector<std::string> nodes, Rng& rng) {
  const auto hit = nodes.begin() + static_cast<std::ptrdiff_t>(rng.below(nodes.size()));
  if (fault.contains("node") && fault["node"].is_array())
    fault["node"] = fault["node"].size() < nodes.size() ? Document::array({*hit}) : Document(nodes);
  if (!fault.contains("from") || !fault.contains("to")) return;
  fault["from"] = Document::array({*hit});
  nodes.erase(hit);
  fault["to"] = nodes;
}

}  // namespace

std::optional<std::string> resampled(std::string_view text, std::uint64_t variant) {
  constexpr std::size_t kMostRequests = 40;
  Document json = Document::parse(text);
  Document& entries = json["nodes"];
  const auto clients = std::find_if(entries.begin(), entries.end(), [](const Document& node) {
    return node.contains("config") && node["config"].contains("requests");
  });
  if (clients == entries.end()) return std::nullopt;
  Document& requests = (*clients)["config"]["requests"];
  // The nodes of a program stand side by side, unless somebody wrote them otherwise. Then a variant fails to load.
  const auto first =
      std::find_if(entries.begin(), entries.end(), [](const Document& node) { return node["name"] == "n0"; });
  std::vector<std::string> nodes;
  for (auto node = first; node != entries.end() && (*node)["role"] == (*first)["role"]; ++node)
    nodes.push_back((*node)["name"]);
  const std::size_t before = nodes.size();
  if (before < 2 || before + requests.size() <= 4 || requests.size() > kMostRequests) return std::nullopt;

  Rng rng = Rng::stream(variant, "resample");
  nodes.resize(std::min(before, 2 + static_cast<std::size_t>(rng.below(3))));
  const std::uint64_t fewer = requests.empty() ? 0 : rng.below(requests.size());
  for (std::uint64_t i = 0; i < fewer; ++i) requests.erase(static_cast<std::size_t>(rng.below(requests.size())));
  for (std::size_t i = 0; i < requests.size(); ++i) {
    requests[i]["to"] = nodes[static_cast<std::size_t>(rng.below(nodes.size()))];
    requests[i]["client"] = i + 1;
  }
  for (Document& fault : json["faults"]) retarget_fault(fault, nodes, rng);
  return without_nodes(json.dump(), static_cast<std::size_t>(first - entries.begin()) + nodes.size(),
                       before - nodes.size());
}

}  // namespace netsplit
