#pragma once
#include <string>
#include <vector>

#include "core/contracts/console.h"
#include "web/model/view_ids.h"
#include "web/views/common/view.h"

namespace netsplit {

/// A line to type, and what the cluster's console answers to it at the moment shown. A line that changes the
/// cluster becomes a command of the run.
class ConsoleView final : public View {
 public:
  void draw(const PanelContext& context) override;
  /// Shows the answer to a line. It never makes a change.
  void choose(std::string_view what) override;
  std::vector<std::string> lines() const override;
  std::span<const Box> taken() const override { return {&first_columns_, 1}; }
  std::string probe() const override;

 private:
  void enter(const PanelContext& context, const ConsoleCommands& console);
  void follow(const PanelContext& context, const ConsoleCommands& console);
  void draw_bar(const PanelContext& context, const ConsoleCommands& console);
  void draw_printout(const PanelContext& context);
  /// The line of the row that was pressed; empty when none was.
  std::string draw_block(const PanelContext& context, const Printout::Block& block, float room,
                         std::size_t& rows) const;

  std::string typed_;
  std::string line_;
  std::vector<std::string> before_;  ///< the lines that led here
  Printout printout_;
  std::string refusal_;         ///< why the change that was entered was not made
  std::uint64_t answered_ = 0;  ///< stands for the run and the moment; 0: the line is new
  double again_at_ = 0;         ///< in real seconds: a large cluster is not looked at in every frame
  bool to_top_ = false;
  Box first_columns_;
};

}  // namespace netsplit
