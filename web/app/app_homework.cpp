// Homework: opens its links and results, and does what its sheet asks for.
#include <cctype>
#include <chrono>
#include <utility>

#include "core/scenario/editions.h"
#include "core/text/text_encoding.h"
#include "core/text/words.h"
#include "web/app/app.h"
#include "web/base/built_in.h"
#include "web/base/own_scenarios.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

/// Keeps letters and digits of any script, and joins the words with hyphens.
std::string homework_file_name(std::string_view words, std::string_view ending) {
  std::string name = "homework-";
  for (const char c : words) {
    const bool plain = static_cast<unsigned char>(c) >= 0x80 || std::isalnum(static_cast<unsigned char>(c)) != 0;
    if (plain || name.back() != '-') name += plain ? c : '-';
  }
  if (name.back() == '-') name.pop_back();
  return name.append(ending);
}

}  // namespace

bool App::refuses_homework() {
  if (options_.embed) refuse(tr("homework"), tr("an embed stores nothing; open this in Netsplit itself"));
  return options_.embed;
}

bool App::open_homework(std::string_view link) {
  if (refuses_homework()) return false;
  const auto read = homework::read_link(link);
  if (const auto* error = std::get_if<InputError>(&read)) {
    fail(*error);
    return false;
  }
  // If the open lesson has just become homework, it has to start afresh.
  if (notebook_.take(std::get<homework::Assignment>(read)) && run_.is_open() && notebook_.includes(run_.scenario())) {
    const std::string name = run_.scenario().name;
    const std::string assigned = notebook_.text_of(name);
    if (is_archived_text(name, assigned))
      open_text(assigned, name);
    else
      start(run_.scenario(), LoadOptions(run_.how()));
  }
  if (grader_) start_grading();  // The link may bring a lesson that was missing.
  show_homework(HomeworkSheet::Tab::list);
  return true;
}

void App::start_grading() {
  homework::OwnLessons own;
  for (const homework::HandedIn& file : handed_in_)
    if (const auto* result = std::get_if<homework::Result>(&file.result))
      for (const homework::Work& work : result->work)
        if (work.scenario.starts_with(homework::kOwnLesson) && !own.contains(work.scenario))
          own[work.scenario] = notebook_.text_of(work.scenario);
  grader_ = std::make_unique<homework::Grader>(handed_in_, std::nullopt, own, grading_seeds_);
}

bool App::open_results(std::vector<std::pair<std::string, std::string>> files) {
  if (refuses_homework()) return false;
  for (auto& [name, bytes] : files) {
    const auto text = decode_text(std::move(bytes));
    const auto* error = std::get_if<InputError>(&text);
    handed_in_.push_back({name, error ? *error : homework::read_result(std::get<std::string>(text))});
  }
  start_grading();
  show_homework(HomeworkSheet::Tab::grades);
  return true;
}

void App::show_homework(std::optional<HomeworkSheet::Tab> tab) {
  end_activity(false);
  if (refuses_homework()) return;
  if (!run_.is_open()) open_first();  // The sheet lies over a run.
  run_.playback().pause();
  tutor_.end_first_steps();  // Its hint would lie over the sheet.
  sheets_.show(Sheet::homework);
  homework_sheet_.open(notebook_.list(), tab, [this](const std::string& name) { return platform_.kept(name); });
  frames_.need(2);
}

void App::draw_homework(const PanelContext& context) {
  const bool copied = sharer_.shared().copied == tr(HomeworkSheet::kLink);
  // The address has the link only in case copying fails. A reload must lead back to the teacher's own scenario.
  if (copied && platform_.kept(kPlace).starts_with(kOwnScenarios)) platform_.set_address_hash({});
  if (!homework_sheet_.draw(context, sheets_.scenarios(), grader_.get(), copied)) sheets_.close();
  if (const auto news = homework_sheet_.news()) notifier_.say(*news);
}

void App::go_on_grading() {
  constexpr std::chrono::milliseconds kBudget{12};
  constexpr std::uint64_t kSlice = 500;
  if (!grader_ || grader_->done()) return;
  const auto begin = std::chrono::steady_clock::now();
  const auto failure = faults_.attempt("grading", [&] {
    while (!grader_->advance(kSlice) && std::chrono::steady_clock::now() - begin < kBudget) {}
  });
  if (failure) faults_.attempt({}, [&] { grader_->skip_failed(); });
  frames_.need(2);
}

void App::do_homework(const request::Homework& asked) {
  const homework::Result* result = notebook_.result();
  if (asked.action == "sign") {
    notebook_.sign(asked.text);
  } else if (asked.action == "save" && result) {
    notebook_.sign(asked.text);  // This also picks up what another tab has done.
    platform_.save_file(homework_file_name(result->student, ".json"), homework::result_text(*result));
  } else if (asked.action == "resume") {
    if (open_chosen(asked.text)) tutor_.resume();
  } else if (asked.action == "put_away") {
    notebook_.put_away();
    platform_.set_address_hash({});
    show_homework(HomeworkSheet::Tab::set);
  } else if (asked.action == "set_open") {
    const std::string& name = run_.scenario().name;
    homework_sheet_.pick_only(find_embedded(name) ? name
                                                  : std::string(kOwnScenarios) +
                                                        keep_place(name.substr(name.rfind('/') + 1), authored_text()),
                              run_.scenario().title);
    show_homework(HomeworkSheet::Tab::set);
  } else if (asked.action == "copy") {
    const auto read = homework::read_link(asked.text);
    if (const auto* assignment = std::get_if<homework::Assignment>(&read)) notebook_.keep_own_lessons(*assignment);
    // If the browser does not allow copying, the address is the link.
    platform_.set_address_hash(asked.text.substr(1));
    sharer_.copy({platform_.base_address() + asked.text, tr(HomeworkSheet::kLink)});
  } else if (asked.action == "csv" && grader_ && grader_->done()) {
    platform_.save_file(homework_file_name(grader_->grades().assignment.title, ".csv"), grader_->grades().csv());
  } else if (asked.action == "seeds") {
    grading_seeds_.first = static_cast<std::uint64_t>(parse_integer(asked.text).value_or(1));
    start_grading();
  } else if (asked.action == "clear") {
    grader_.reset();
    handed_in_.clear();
  }
}

}  // namespace netsplit
