#pragma once
#include <optional>
#include <string>

#include "core/promql/completion.h"
#include "core/promql/error.h"
#include "web/base/widgets/text_fields.h"
#include "web/model/dashboard/live_dashboard.h"
#include "web/views/common/panel.h"

namespace netsplit::dashboard {

/// The line in which the reader types PromQL. Enter makes it a panel of the dashboard.
class QueryLine {
 public:
  void draw_field(const PanelContext& context, LiveDashboard& dashboard, float width);
  /// The completions and the error, if there are any.
  void draw_help(const PanelContext& context);
  /// The error with its place; empty if there is none.
  std::string error_line() const { return error_ ? error_->line(refused_) : std::string(); }
  const std::string& text() const { return typed_.text; }

 private:
  void submit(LiveDashboard& dashboard);
  void take(std::size_t item);
  void draw_error(const PanelContext& context) const;

  CompletedText typed_;
  std::string completed_text_;  ///< with the caret, what `completions_` were found for
  std::size_t completed_caret_ = 0;
  promql::Completions completions_;
  std::optional<std::size_t> chosen_;
  std::optional<promql::QueryError> error_;
  std::string refused_;  ///< the query that has the error, with the variables' values
};

}  // namespace netsplit::dashboard
