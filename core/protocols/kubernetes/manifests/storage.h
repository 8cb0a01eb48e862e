#pragma once
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/protocols/kubernetes/kubectl/commands.h"
#include "core/protocols/kubernetes/manifests/manifest_field.h"

// What the PersistentVolumeClaims, PersistentVolumes and StorageClasses of the manifests mean for the pods that use them.
namespace netsplit::kubernetes {

/// Notes an object of one of these kinds, and removes the values without effect.
void read_storage(const ManifestField& manifest);
/// The same for a StatefulSet's volumeClaimTemplates.
void read_claim_templates(const ManifestField& templates, const std::string& owner);

struct ClaimFindings {
  std::vector<InputCaveat> caveats;
  bool assumes_zonal_disks = false;
};
/// The claims of the workload's pods. Those that are missing or not understood are left out.
std::vector<VolumeClaim> claims_of(const Object& workload, std::span<const ManifestFile* const> files,
                                   ClaimFindings& findings);
/// `shows_multi_attach`: the run has a rollout, and a zone with two nodes.
ClaimFindings check_claims(std::span<const ManifestFile* const> files, bool shows_multi_attach);

}  // namespace netsplit::kubernetes
