#pragma once
#include <functional>
#include <string>

#include "core/timeline/resources/account.h"

namespace netsplit::resource {

using NodeNamer = std::function<std::string(NodeId)>;

/// To two or three digits: "1.1", "220", "0.04".
std::string amount_words(double amount);
/// To two digits: "5 ms", "1.4 s".
std::string time_words(double seconds);
/// An amount of this kind of resource, with its unit: "2 cores", "10 Mbit/s".
std::string capacity_words(Kind kind, double amount);
/// The resource as a noun phrase: "the connection pool at api (size 10)".
std::string noun_of(const Use& use, const NodeNamer& name);
/// That it has run out, and the sum that shows it, as a clause: "api is out of CPU: 220 requests/s x 5 ms need 1.1 cores, and it
/// has 1". `scale` multiplies the arrivals, for those that were held back before they got there.
std::string shortage_words(const Use& use, const NodeNamer& name, double scale = 1);

}  // namespace netsplit::resource
