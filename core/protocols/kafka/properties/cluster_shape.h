#pragma once
#include <string>

#include "core/protocols/importer.h"
#include "core/protocols/kafka/properties/inputs.h"

// What files change in a scenario besides the settings of its nodes. All of these may refuse (core/text/refusal.h).
namespace netsplit::kafka {

/// Sets the numbers of brokers and controllers, their zones, and the consumers' time for a record.
void shape_cluster(const Inputs& inputs, Imported& into);
/// Lists the files' topics at the brokers. The first takes the place of a scenario's only topic.
/// REQUIRES: values_of accepts their settings.
void add_topics(const Inputs& inputs, Imported& into);

}  // namespace netsplit::kafka
