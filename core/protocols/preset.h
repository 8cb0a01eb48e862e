#pragma once
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

namespace netsplit {

class RoleDraft;
class World;
struct RoleEntry;
struct WorldSpec;

/// What a node's `like` stands for: other defaults for the options of a role. Stored scenarios hold only the product's name, so a
/// change to a released preset is a correction (core/link/UPGRADING.md).
struct Preset {
  std::string_view product;  ///< "haproxy"
  std::string_view role;
  std::string_view options;  ///< "check_every=2s deadlines=false"
  std::string_view source;
};

/// A default with which a run differs from the real system's. Stored scenarios keep it, and an answer that rests on it
/// says so (core/search/decisive_defaults.h).
struct UnrealisticDefault {
  std::string_view role;  ///< or advice::kCallers; empty if `option` is the path of a field that every node has
  std::string_view option;
  std::string_view value;
  std::string_view real_value;
  std::string_view product;  ///< whose preset does without it; empty if a later scenario version does
  std::string_view effect;   ///< a clause
  /// Returning false saves a second run. Sees the world at the run's end, and all commands in the script. May be null.
  bool (*may_matter)(const WorldSpec&, const World&) = nullptr;
};

/// What a product calls an option of its role. If a product has such rows, it has no other of the role's options.
struct ProductSetting {
  std::string_view product;
  std::string_view role;
  std::string_view option;
  std::string_view name;  ///< "fail_timeout"
};

/// What a family knows of real products.
struct ProductTable {
  std::span<const Preset> presets;
  std::span<const UnrealisticDefault> generous_defaults =
      {};  ///< They spare a run trouble that the product would have.
  std::span<const ProductSetting> settings = {};
};

/// Of all families.
std::span<const Preset> presets();
/// Each once. Without a role: those of all roles.
std::vector<std::string_view> preset_names(std::string_view role = {});
const Preset* find_preset(std::string_view product, std::string_view role);
/// The product's own name for an option; the option itself if the product uses the role's names. Empty if it has no such setting.
std::string_view product_setting(std::string_view product, std::string_view role, std::string_view option);
/// A draft with the defaults of this scenario version, and over them the product's, if the role has such a preset.
std::unique_ptr<RoleDraft> draft_like(const RoleEntry& role, std::string_view product, std::uint64_t version);

}  // namespace netsplit
