#pragma once
#include <map>

#include "core/protocols/importer.h"
#include "core/protocols/kubernetes/manifests/cross_checks.h"
#include "core/protocols/kubernetes/manifests/manifest_objects.h"

// What an import of manifests assumes, and how the user's overrides change its scenario.
namespace netsplit::kubernetes {

bool is_scaled_to_zero(const Object& object);
/// Puts what the user states of images into the scenario's `images`. Returns false if it has no room.
bool assume_images(const ManifestFile& all, const ManifestObjects& objects, Imported& into);
void add_assumptions(const ManifestFile& all, std::map<std::string, FileLocation>& places, Imported& into);
/// The crash of a node that has none of the user's pods would prove nothing. This aims it at the workload that can least afford it.
void aim_sample_fault(const ManifestFile& all, const ManifestObjects& objects, Imported& into);

}  // namespace netsplit::kubernetes
