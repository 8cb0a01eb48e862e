#pragma once
#include <optional>
#include <string>
#include <vector>

#include "web/model/aws/cloud_files.h"
#include "web/model/aws/may_answer.h"
#include "web/model/aws/reach_question.h"
#include "web/model/aws/tree_rows.h"
#include "web/model/view_ids.h"
#include "web/views/common/view.h"

namespace netsplit {

/// A lesson's step says `aws` (the tree), `aws/tree/NAME` (the blast radius of the item with this name or key), `aws/may` or

/// A cloud's tree with its blast radii, "May it?" and "Can it reach it?", for the scenario or for the reader's files.
class AwsView final : public View {
 public:
  void draw(const PanelContext& context) override;
  /// Shows the scenario's cloud: see kAwsView.
  void choose(std::string_view what) override;
  ImVec2 padding() const override { return {0, 0}; }
  std::vector<std::string> lines() const override;
  std::string probe() const override;
  std::span<const Box> taken() const override { return {&place_, 1}; }

  /// Adds files and shows them. After an error all is as it was.
  std::optional<InputError> take(std::vector<aws_view::File> files);
  const std::vector<aws_view::File>& files() const { return files_.files; }
  /// Whether its answers are about the reader's files, and not about the run.
  bool shows_files() const { return shows_files_; }

 private:
  enum class Page : std::uint8_t { tree, may, reach, files };

  // aws_view.cpp
  void follow(const PanelContext& context);
  void begin_cloud(std::shared_ptr<const aws::Cloud> cloud);
  void read_run(const PanelContext& context, const CloudReader& reader);
  void open_step(std::string_view what);
  void open_target(const PanelContext& context, std::string_view target);
  void strike(const PanelContext& context, bool restores) const;
  void keep_files(std::vector<aws_view::File> files);
  void keep_question() { (page_ == Page::reach ? keeps_reach_ : keeps_may_) = true; }
  void answer();
  void draw_bar(const PanelContext& context, bool has_both);
  void draw_invitation(const PanelContext& context);

  // aws_pages.cpp
  void draw_page(const PanelContext& context);
  void draw_may_question(const PanelContext& context);
  void draw_reach_question(const PanelContext& context);
  void draw_files(const PanelContext& context);
  void draw_field(const PanelContext& context, const char* id, const char* label, std::string& text, bool has_choices);
  void draw_choices(const PanelContext& context, const std::string& id, std::string& text);
  void draw_lines(const PanelContext& context, const aws_view::Lines& lines);

  // aws_pictures.cpp
  void draw_tree(const PanelContext& context);
  void draw_row(const PanelContext& context, std::size_t item);
  void draw_hops(const PanelContext& context, const char* id, const char* title,
                 const std::vector<aws_view::ShownHop>& hops);

  aws_view::CloudFiles files_;
  std::string parameters_;  ///< Of templates: NAME=VALUE with spaces between them.
  aws_view::Lines files_error_;
  bool shows_files_ = false;
  aws_view::CloudMoment moment_;
  Page page_ = Page::tree;

  aws_view::TreeRows tree_;
  std::string filter_;
  std::size_t current_ = 0;     ///< The item at which Tab stops.
  bool scrolls_there_ = false;  ///< To `current_`, in the next frame.
  aws_view::MayQuestion may_;
  aws_view::WhatIf what_if_;
  bool asks_who_ = false;
  aws_view::ReachQuestion reach_;
  // A question is about the latest refusal, until the reader or a lesson asks another.
  bool keeps_may_ = false;
  bool keeps_reach_ = false;
  std::vector<std::string> choices_;  ///< Of the field whose list is open.
  std::string open_hop_;
  Box place_;

  // A narrow view has room for one thing at a time.
  bool is_narrow_ = false;
  bool shows_radius_ = false;
  bool shows_question_ = false;
  bool takes_keyboard_ = false;  ///< The row that had the keyboard is gone.

  aws_view::Reply reply_;  ///< On the tree's page: the blast radius, and the refusals.
  aws_view::ReachReply path_;
  std::optional<std::string> step_;  ///< Given to choose(), which cannot see the run.
  std::string pressed_;              ///< The target of a line. It waits until the lines are no longer being drawn.
  bool stale_ = true;

  RunIndex::Edition edition_{};
  std::uint64_t progress_ = 0;  ///< Rises with each event and each command.
  double due_ = 0;              ///< While the run plays, it is read only now and then.
};

}  // namespace netsplit
