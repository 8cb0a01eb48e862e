#pragma once
#include <optional>
#include <string>

#include "core/formats/formats.h"

// The transactions of a database's clients, as Jepsen writes them for Elle. Each event has a line:
//   {:index 1, :process 0, :client "c1", :type :ok, :f :txn, :value [[:r "x" nil] [:r "y" nil] [:w "x" "90#4"]], :absent [1]}
// A value is its number and a count, which tells equal numbers apart. Nil is what a row holds until somebody writes it. `absent`
// names the steps that stand for rows which a scan did not find.
namespace netsplit {

enum class Notation : std::uint8_t { edn, json };

/// Nothing if the run's first operations are outside the stretch or no longer kept: the rest would look wrong.
std::optional<std::string> transaction_history(const Timeline& timeline, Stretch stretch, Notation notation);

}  // namespace netsplit
