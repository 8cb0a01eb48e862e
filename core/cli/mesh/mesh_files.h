#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/cli/mesh/mesh.h"
#include "core/mesh/objects.h"
#include "core/text/json_text.h"

// The files of the mesh commands, and places in them.
namespace netsplit::cli {

struct MeshFiles {
  std::vector<std::string> paths;  ///< With folders expanded.
  std::vector<std::string> texts;
  mesh::Mesh mesh;

  /// "routes.yaml:12"
  std::string place(const mesh::Origin& origin) const;
  /// "VirtualService default/reviews, spec.http[1] (routes.yaml:12)"
  std::string describe(const mesh::Origin& origin) const;
  std::string describe(const mesh::Caveat& caveat) const;
  /// Adds nothing for a default of the product.
  void put(JsonText& json, std::string_view name, const mesh::Origin& origin) const;
  void put_caveats(JsonText& json, const std::vector<mesh::Caveat>& caveats) const;
  std::string_view product() const { return mesh.product() == mesh::Product::istio ? "istio" : "linkerd"; }
};

/// Reports bad input, and then returns nothing.
std::optional<MeshFiles> read_mesh_files(const MeshRequest& request, mesh::ReadOptions options);
void put_texts(JsonText& json, std::string_view name, const std::vector<std::string>& texts);

}  // namespace netsplit::cli
