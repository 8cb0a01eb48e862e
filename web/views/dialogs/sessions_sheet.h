#pragma once
#include <string>

#include "web/views/common/panel.h"

namespace netsplit {

/// A session script above its answers, for platforms without a dialog of their own (Platform::show_sessions).
class SessionsSheet {
 public:
  /// Without a script it keeps the one that it has, or takes the example.
  void open(const std::string& script);
  /// Clears `open` when the sheet is closed.
  void draw(const PanelContext& context, bool& open);

 private:
  void play();

  std::string script_;
  std::string answers_;  ///< the table, or the error
  bool refused_ = false;
  bool all_products_ = false;
};

}  // namespace netsplit
