#pragma once
#include "core/protocols/importer.h"

namespace netsplit::aws_cloud {

/// Adds users' accounts and policies to the organization of a scenario, whose resources can then call as those roles.
extern const Importer kIamImporter;
extern const FileOption kIamFileOption;

/// The place of the organization's config in the text of a scenario; empty if it has none.
std::string path_of_organization(std::string_view scenario);

}  // namespace netsplit::aws_cloud
