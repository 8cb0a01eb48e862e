#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "core/protocols/kubernetes/manifests/manifest_field.h"

// Sorts what is not modelled into harmless and uncertain, and removes its values. Whatever is not known to be harmless is a caveat.
// What stays of a manifest gives the same notes when it is read again.
namespace netsplit::kubernetes {

/// The key of a Secret from which a kubelet takes the credentials for a registry.
inline constexpr std::string_view kPullSecretKey = ".dockerconfigjson";

/// REQUIRES: the field is present, and `on_apply`.
void note_unmodelled_field(const ManifestField& field);
/// Returns the identity of what stays of the manifest: its `listed_name`, and its own name if others can refer to it.
/// REQUIRES: the field is `on_apply`.
std::string note_unmodelled_kind(const ManifestField& manifest, const std::string& listed_name);
/// The API version of a built-in kind that is not modelled. Empty for one that was removed; nothing for any other name.
std::optional<std::string_view> version_of_unmodelled(std::string_view kind);

}  // namespace netsplit::kubernetes
