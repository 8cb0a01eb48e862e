#pragma once
#include "core/protocols/importer.h"

namespace netsplit::kafka {

/// Gives each setting of a file (file_forms.h) to the roles that have this setting, as a field of their config. Of the other lines only the
/// names are kept, in "properties".
extern const Importer kPropertiesImporter;
extern const FileOption kPropertiesFileOption;

}  // namespace netsplit::kafka
