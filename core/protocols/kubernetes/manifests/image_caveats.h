#pragma once
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/contracts/input_caveat.h"
#include "core/protocols/kubernetes/kubectl/commands.h"
#include "core/protocols/kubernetes/objects/image.h"

namespace netsplit::kubernetes {

/// The entries of `images` that have no effect, or not the one that their author expects. `used`: the images of commands.
std::vector<InputCaveat> caveats_about_images(std::set<std::string> used, std::span<const ManifestFile* const> files,
                                              const Images& images);

}  // namespace netsplit::kubernetes
