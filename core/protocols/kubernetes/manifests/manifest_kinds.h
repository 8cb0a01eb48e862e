#pragma once
#include "core/protocols/kubernetes/manifests/manifest_field.h"
#include "core/protocols/kubernetes/objects/workloads.h"

// The readers of each kind's fields, with the API's defaults and the rules of its validation that matter here
// (pkg/apis/*/v1/defaults.go, pkg/apis/*/validation). The names of fields are those of k8s.io/api.
namespace netsplit::kubernetes {

/// A LabelSelector. A missing one selects nothing.
Selector read_selector(const ManifestField& field);
/// The terms of a NodeSelector; none if it is missing.
std::vector<Selector> read_required_nodes(const ManifestField& field);
Protocol read_protocol(const ManifestField& port);
Taint::Effect read_effect(const ManifestField& field);
/// The spec's `rest` is the hash that the reading has accumulated so far.
PodSpec read_pod_spec(const ManifestField& field);
PodTemplate read_pod_template(const ManifestField& field);
Labels mesh_annotations(const ManifestField& metadata);

/// Fills in an object that already has its key. Returns false if the object would behave differently here than in a real
/// cluster; it is then left out.
bool read_body(const ManifestField& manifest, Object& object);

}  // namespace netsplit::kubernetes
