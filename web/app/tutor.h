#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "web/app/workbench.h"
#include "web/base/platform.h"
#include "web/model/lesson/first_steps.h"
#include "web/model/lesson/lesson_guide.h"
#include "web/model/request.h"
#include "web/model/run/open_run.h"

namespace netsplit {

/// Tells the reader what to do next: somebody who has never been here by first steps, and everybody by the lesson of the
/// scenario, whose steps lead run and workbench to what they speak of. Where the reader is in it is kept for the next
/// visit, but not by embeds.
class Tutor {
 public:
  Tutor(Platform& platform, Notifier& notifier, OpenRun& run, Workbench& workbench, const AppOptions& options)
      : platform_(platform), notifier_(notifier), run_(run), workbench_(workbench), options_(options) {}

  /// Another run was opened: its lesson waits where the reader left it.
  void open();
  const LessonGuide& lesson() const { return lesson_; }
  /// What is to be run in place of the open run before this is done: a slider sets something in the scenario, and where the
  /// lesson goes on that is as it was. Nothing when the open run will do.
  std::optional<Expected<Scenario>> run_for(const request::Learn& asked) const;
  /// That was opened.
  void take_up() { lesson_.take_up(run_.scenario()); }
  /// What somebody asks for who names it: "go.2", "choose.0", "type" with a text; see lesson_words.h.
  std::optional<Request> request_for(std::string_view action, std::string_view text) const;
  void handle(const request::Learn& asked);

  const FirstSteps& first_steps() const { return first_steps_; }
  void begin_first_steps() { first_steps_.begin(); }
  void end_first_steps() { first_steps_.end(); }

  /// Looks at the run as it is in this frame, and at what its reader does.
  void follow(const FirstSteps::Now& reader);
  /// That has failed half-way: what was being measured is begun anew.
  void measure_anew() { lesson_.measure_anew(); }
  /// Something is being measured for the lesson: the next frames are needed.
  bool working() const { return measuring_; }

 private:
  void keep();
  void enter_step();
  void show_step();

  Platform& platform_;
  Notifier& notifier_;
  OpenRun& run_;
  Workbench& workbench_;
  const AppOptions& options_;
  LessonGuide lesson_;
  std::string own_text_;       ///< of the scenario, before a slider was moved
  RunIndex::Edition edition_;  ///< of the run that the lesson follows
  FirstSteps first_steps_;
  bool measuring_ = false;
  std::string said_;  ///< of the question
};

}  // namespace netsplit
