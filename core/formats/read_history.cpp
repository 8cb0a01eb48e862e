#include "core/formats/read_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/formats/jepsen/edn.h"
#include "core/formats/jepsen/edn_history.h"
#include "core/formats/jepsen/jepsen_log.h"
#include "core/formats/other_checkers.h"

namespace netsplit {
namespace {

constexpr std::array kFormats{
    HistoryFormat{"netsplit's JSON", &is_history_json, &read_history_json},
    HistoryFormat{"Jepsen's EDN", &is_edn_history, &read_edn_history},
    HistoryFormat{"Knossos's vectors", &is_knossos_vectors, &read_knossos_vectors},
    HistoryFormat{"Jepsen's JSON", &is_jepsen_json, &read_jepsen_json},
    HistoryFormat{"a Jepsen log", &is_jepsen_log, &read_jepsen_log},
    HistoryFormat{"Jepsen's history.txt", &is_jepsen_history_txt, &read_jepsen_history_txt},
    HistoryFormat{"Porcupine's operations in JSON", &is_porcupine_json, &read_porcupine_json},
    HistoryFormat{"etcd's operations.json", &is_etcd_operations, &read_etcd_operations},
    HistoryFormat{"IsoVista's text", &is_isovista, &read_isovista},
    HistoryFormat{"dbcop's JSON", &is_dbcop_json, &read_dbcop_json},
    HistoryFormat{"dbcop's text", &is_dbcop_text, &read_dbcop_text},
    HistoryFormat{"a table (CSV)", &is_history_csv, &read_history_csv},
};

}  // namespace

std::span<const HistoryFormat> history_formats() { return kFormats; }

Expected<ReadHistory> read_history(std::string_view text) {
  const auto first = text.find_first_not_of(" \t\n,");
  if (first == std::string_view::npos) return at_line(1, "found nothing, expected a history");
  if (text.substr(first).starts_with("```"))
    return at_line(1, "found a Markdown fence (```), expected the history alone: leave out the lines with ```");
  for (const HistoryFormat& format : kFormats)
    if (format.recognises(text)) return format.read(text);
  // As word processors and chats put them.
  if (const auto curly = text.find("\xe2\x80\x9c"); curly != std::string_view::npos) {
    const auto lines_before = std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(curly), '\n');
    return at_line(static_cast<std::uint32_t>(lines_before) + 1,
                   "found curly quotation marks, expected straight ones (\")");
  }
  std::string names;
  for (const HistoryFormat& format : kFormats) names += fmt::format("{}{}", names.empty() ? "" : ", ", format.name);
  return at_line(1, fmt::format("found no history in a format that is known, expected one of: {}", names));
}

void believe_failed_swaps(ReadHistory& read) {
  auto* history = std::get_if<checkers::History>(&read.history);
  if (!history) return;
  auto& calls = history->calls;
  calls.insert(calls.end(), read.failed_swaps.begin(), read.failed_swaps.end());
  read.failed_swaps.clear();
  std::sort(calls.begin(), calls.end(), [](const auto& a, const auto& b) { return a.invoked < b.invoked; });
}

}  // namespace netsplit
