#include "web/app/controls.h"

#include <algorithm>
#include <utility>

#include "web/base/scenario_file.h"
#include "web/base/words.h"
#include "web/model/nodes/own_ids.h"

namespace netsplit {

bool Controls::handle(const Request& asked) { return handle_run(asked) || handle_screen(asked) || handle_page(asked); }

bool Controls::handle_run(const Request& asked) {
  using namespace request;
  return dispatch(
      asked, [&](const PlayPause&) { run_.play_pause(); }, [&](const Seek& r) { run_.seek(r.at); },
      [&](const SeekRecord& r) { run_.seek_record(r.id); }, [&](const Step& r) { run_.step(r.direction); },
      [&](const ToStart&) { run_.seek_start(); }, [&](const ToLiveEdge&) { run_.seek_live_edge(); },
      [&](const ToFirstFault&) { to_first_fault(); }, [&](const Slider& r) { run_.playback().set_slider(r.position); },
      [&](const Faster&) { run_.playback().faster(); }, [&](const Slower&) { run_.playback().slower(); },
      [&](const Act& r) { run_.act(r.command); }, [&](const SelectNode& r) { run_.selection().node(r.node); },
      [&](const FollowMessage& r) { follower_.follow(r.message); },
      [&](const SwitchBranch& r) { run_.switch_branch(r.branch); }, [&](const Undo&) { run_.undo(); },
      [&](const Redo&) { run_.redo(); }, [&](const NewSeed&) { session_.opener.run_again(run_.scenario().seed + 1); },
      [&](const RunAgain&) { session_.opener.run_again(run_.how().seed); });
}

bool Controls::handle_screen(const Request& asked) {
  using namespace request;
  if (const auto sheet = sheet_asked_for(asked)) {
    if (!Sheets::draws(*sheet)) return false;
    session_.sheets.show(*sheet);
    return true;
  }
  const bool handled = dispatch(
      asked, [&](const ChangeSetting& r) { screen_.change_setting(r.node); },
      [&](const TogglePane& r) { screen_.toggle(r.pane); },
      [&](const ShowPicture& r) {
        // Only the network follows a message, and it does so while that is selected.
        if (screen_.stage().followed() != kNoRecord) run_.selection().clear();
        screen_.show_picture(r.picture);
      },
      [&](const ResizeLower& r) { screen_.resize_lower(r.height); },
      [&](const ShowView& r) {
        const std::size_t slash = r.id.find('/');
        if (slash == std::string::npos) return screen_.open_view(r.id);
        session_.is_workbench ? screen_.tell_view(r.id.substr(0, slash), r.id.substr(slash + 1))
                              : session_.leave_to_workbench(r);
      },
      [&](const DismissNotice&) { session_.notifier.dismiss(); },
      [](const Work&) {});  // Any request brings another frame.
  if (is_one_of<TogglePane, ShowView>(asked)) screen_.keep_panes();
  return handled;
}

bool Controls::handle_page(const Request& asked) {
  using namespace request;
  Platform& platform = session_.platform;
  Opener& opener = session_.opener;
  return dispatch(
      asked,
      [&](const Open& r) {
        r.scenario.starts_with('#') ? opener.open_link(r.scenario) : opener.open_chosen(r.scenario);
      },
      [&](const OpenAddress& r) { opener.open(r); }, [&](const OpenFile&) { platform.choose_file(); },
      [&](const SaveFile&) { save_scenario(); }, [&](const Share& r) { session_.sharer.choose(r.choice); },
      [&](const Copy& r) { session_.sharer.copy(r); },
      [&](const Browse& r) { platform.browse(r.address.empty() ? session_.sharer.address() : r.address); },
      [&](const OpenManual& r) {
        const std::string page = platform.base_address();
        platform.browse(page.substr(0, page.rfind('/') + 1) + "manual/" + r.page);
      },
      [&](const OpenTextView&) {
        if (!platform.leave(1))
          session_.notifier.tell({.tone = Tone::waiting, .title = tr("Only the web page has the text view")});
      });
}

void Controls::save_scenario() {
  const std::string& text = run_.scenario().document().text();
  session_.platform.save_file(file_name_of(run_.scenario()), text);
  if (std::string warning = aws_view::warning_of_ids(text); !warning.empty())
    session_.notifier.tell({Tone::waiting, tr("Before you pass this file on"), {}, std::move(warning)},
                           Notifier::kLong);
}

/// Seeks to just before the first fault, so that the reader sees it happen.
void Controls::to_first_fault() {
  const auto& script = run_.scenario().spec.script;
  if (script.empty()) return;
  const double seconds_before = run_.playback().unlimited() ? 0 : run_.playback().speed() * 1.5;
  const Time at = script.front().at - Duration{static_cast<std::int64_t>(seconds_before * 1e9)};
  run_.seek(std::max(Time{}, at));
  run_.playback().play();
}

}  // namespace netsplit
