#pragma once
#include <span>

#include "core/aws/iam/organization.h"
#include "core/aws/network/templates.h"

// What templates say that a call needs beside its own permission. `all` are the resources of all templates.
namespace netsplit::aws {

/// The KMS keys that may encrypt a resource's data. There are several if an unknown condition chooses.
std::vector<EncryptionKey> encryption_keys_of(const network::Declared& resource,
                                              std::span<const network::Declared> all);
/// What ECS fetches for a task definition, or for that of a service.
TaskStart task_start_of(const network::Declared& resource, std::span<const network::Declared> all);

}  // namespace netsplit::aws
