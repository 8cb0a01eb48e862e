#pragma once
#include <string>
#include <vector>

#include "core/timeline/timeline.h"
#include "web/model/request.h"
#include "web/model/run/selection.h"

namespace netsplit {

struct Verb {
  std::string id;  ///< "crash"
  std::string label;
  std::string tip;
  Request request;
};

/// The few things that readers most often do to the selected node, link or message. Its menu has the rest.
std::vector<Verb> verbs_for(const Timeline& timeline, const Selection& selection);
bool is_in_flight(const World& world, RecordId message);

}  // namespace netsplit
