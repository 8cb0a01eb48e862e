#pragma once
#include "core/protocols/importer.h"

namespace netsplit::alertmanager {

/// Gives alertmanager.yml to each Alertmanager of a scenario. What it stores is written anew from the Routing, so nothing else in the
/// file can reach the scenario.
extern const Importer kConfigImporter;
extern const FileOption kConfigFileOption;

}  // namespace netsplit::alertmanager
