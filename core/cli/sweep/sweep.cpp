#include "core/cli/sweep/sweep.h"

#include <atomic>

#include "core/cli/options.h"
#include "core/cli/output.h"
#include "core/cli/program.h"
#include "core/cli/stop.h"
#include "core/search/sweep/sweep.h"

namespace netsplit::cli {

void describe_sweep_plan(CLI::App& app, SweepRequest& request) {
  add_input(app, request.arguments, request.settings,
            "A built-in scenario; or files and folders, and - for standard input");
  app.add_option("--seeds", request.seeds, "From the first to the last, such as 1..1000")->required();
  app.add_option("--vary", request.vary,
                 "PATH=VALUE,VALUE,...: every seed is run with each value of this field of the scenario; several make "
                 "the product. PATH is a JSON pointer or its end, such as network/default/loss or "
                 "s1..s5/config/heartbeat")
      ->allow_extra_args(false);
  app.add_option("--out", request.out, "Keep the results in this file, and go on with what is in it already");
  add_require(app, request.require);
  add_format(app, request.format);
}

void describe_sweep(CLI::App& app, SweepRequest& request) {
  describe_sweep_plan(app, request);
  add_jobs(app, request.jobs);
  app.add_option("--shard", request.shard, "I/N: of every N seeds only the Ith, for one of N machines");
  app.add_option("--recipe", request.recipe, "Print how to run it on many machines instead")
      ->check(CLI::IsMember(recipes()));
  add_number<std::uint64_t>(app, "--shards", request.shards, "Of a recipe: into how many parts the sweep is cut", 1,
                            1'000'000);
}

namespace {

/// An option that would not be heeded.
std::optional<InputError> idle_option(const SweepRequest& request) {
  const SweepRequest plain;
  if (request.recipe.empty()) {
    if (!request.shards) return std::nullopt;
    return InputError{"--shards", "needs --recipe; to run one of N parts, use --shard I/N"};
  }
  const std::string with_recipe = "cannot be used with --recipe, ";
  for (const Input::File& file : request.what.files)
    if (file.path == kStandardInput)
      return InputError{"", "standard input " + with_recipe + "whose machines need a file"};
  if (request.shard != plain.shard)
    return InputError{"--shard", with_recipe + "which makes its own shards, as many as --shards says"};
  if (!request.out.empty()) return InputError{"--out", with_recipe + "in which each shard has its own file"};
  if (request.format != plain.format) return InputError{"--format", with_recipe + "which prints a script"};
  if (request.jobs != plain.jobs)
    return InputError{"--jobs", with_recipe + "in which each machine decides how many run at once"};
  return std::nullopt;
}

}  // namespace

int sweep(SweepRequest request) {
  if (!read_sweep_input(request)) return kBadInput;
  if (const auto error = idle_option(request)) return bad_input(request.what, *error);
  if (!request.recipe.empty()) {
    const auto plan = plan_of(request);
    if (const auto* error = std::get_if<InputError>(&plan)) return bad_input(request.what, *error);
    print(recipe_text(request));
    return kClaimsHold;
  }
  auto opened = SweepSession::open(request);
  if (const auto* error = std::get_if<InputError>(&opened)) return bad_input(request.what, *error);
  SweepSession& session = *std::get<std::unique_ptr<SweepSession>>(opened);
  const unsigned jobs = jobs_or_cores(request.jobs);
  const std::atomic<bool>& stop = stop_when_asked();
  std::atomic<bool> full = false;
  const auto asked = [&] { return stop || full; };
  search::run_sweep(
      session.header(), session.done(), jobs,
      [&](const search::TrialResult& result) {
        if (!session.take(result)) full = true;
      },
      asked);
  return session.finish("netsplit sweep");
}

}  // namespace netsplit::cli
