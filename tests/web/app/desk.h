#pragma once
#include <utility>

#include "tests/web/app/player_desk.h"
#include "web/workbench/workbench.h"

namespace netsplit {

/// The same with the whole workbench.
class Desk : public PlayerDesk {
 public:
  explicit Desk(AppOptions options = {}, Page* another = nullptr, ImVec2 size = {1280, 800})
      : PlayerDesk(std::move(options), another, size, make<Workbench>) {}

  Workbench* const app = static_cast<Workbench*>(PlayerDesk::app.get());
};

}  // namespace netsplit
