#pragma once
#include <memory>
#include <string_view>
#include <vector>

#include "web/views/common/view.h"

namespace netsplit {

/// A view with its id in links and embeds, and the name on its tab.
struct NamedView {
  std::string_view id;
  std::string_view name;
  std::unique_ptr<View> view;
};
/// All views, in the order of their tabs.
std::vector<NamedView> make_views();

}  // namespace netsplit
