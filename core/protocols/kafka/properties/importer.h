#pragma once
#include "core/protocols/importer.h"

namespace netsplit::kafka {

/// Gives each line of a .properties file to the roles that have this setting, as a field of their config. Of the other lines only the
/// names are kept, in "properties".
extern const Importer kPropertiesImporter;

}  // namespace netsplit::kafka
