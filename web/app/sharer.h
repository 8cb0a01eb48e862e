#pragma once
#include <string>
#include <vector>

#include "core/link/link.h"
#include "web/app/activities.h"
#include "web/app/screen.h"
#include "web/app/tutor.h"
#include "web/base/platform.h"
#include "web/model/request.h"
#include "web/model/run/open_run.h"

namespace netsplit {

/// Makes links to the open run, and the share sheet's information about them.
class Sharer {
 public:
  Sharer(Platform& platform, Notifier& notifier, OpenRun& run, const Screen& screen, const Tutor& tutor,
         const Activities& activities)
      : platform_(platform), notifier_(notifier), run_(run), screen_(screen), tutor_(tutor), activities_(activities) {}

  /// What the sheet offers, made by the last share().
  const SharedRun& shared() const { return shared_; }
  /// What the reader should know of the link before it leaves the page.
  const std::vector<std::string>& warnings() const { return warnings_; }
  /// Stops time, and makes a link to this moment.
  void share();
  void choose(const ShareChoice& choice);
  /// The fragment, without its "#", of a link to this run, moment and view; empty when the run does not fit into one.
  std::string fragment();
  /// The same without the run's hash, which would need simulating to the end.
  std::string plain_fragment() const;
  /// A link to this run; to the page alone when the run does not fit into one.
  std::string address();

  /// The step of its lesson at which a link opens, if it is such a link.
  static std::optional<int> step_of(const Link& link);
  /// Such a link in the address follows the reader through the lesson, so that a reload keeps the step.
  void note_step_in_address(bool is_there = true) { step_in_address_ = is_there; }
  bool has_step_in_address() const { return step_in_address_; }
  void follow_step();
  /// The address follows a game, and an embedded figure, so that a reload loses nothing.
  void follow_activity();

  void copy(const request::Copy& asked);
  /// The platform's report on whether the text reached the clipboard.
  void copied(bool ok);

 private:
  Link link_with_view();
  Link link_to(const std::string& text, std::string view) const;
  Link link_to_step() const;
  Link link_to_activity() const;
  void word_activity();
  void word();

  Platform& platform_;
  Notifier& notifier_;
  OpenRun& run_;
  const Screen& screen_;
  const Tutor& tutor_;
  const Activities& activities_;
  bool step_in_address_ = false;
  SharedRun shared_;
  Link link_;  ///< what `shared_` was made of
  std::vector<std::string> warnings_;
  std::string copying_;
};

}  // namespace netsplit
