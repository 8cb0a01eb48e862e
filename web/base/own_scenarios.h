#pragma once
#include <string_view>

namespace netsplit {

// Where a page keeps what somebody wrote, and has an address for each scenario. Both go through Platform::keep and kept:
//   keep("place", "raft/leader_crash")   this one is open, and is a step in the browser's history
//   keep("mine/shop", text)              one's own is open; kept("place") then tells which it is from now on: "mine/shop 2"
//   kept("mine/shop")                    its text
//   kept("mine")                         a line for each, the latest first: "shop", a tab, its title
//   kept("mine/")                        nothing where none are kept
//   keep("place/new", "1")               the next text that is kept is another scenario, also if it has the open one's name
inline constexpr const char* kPlace = "place";
inline constexpr const char* kNextIsNew = "place/new";
/// Before "mine/shop": not empty if it was last saved as a figure, and so opens as that.
inline constexpr const char* kOwnFigure = "figure/";
/// Before "mine/shop": a link to its latest run, if that had faults given by hand.
inline constexpr const char* kOwnFaults = "faults/";
inline constexpr std::string_view kOwnTopic = "mine";
inline constexpr std::string_view kOwnScenarios = "mine/";

}  // namespace netsplit
