#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>

#include "core/cli/sweep/sweep.h"
#include "core/text/plain_text.h"

// A sweep on many machines: each runs a shard, and a shard that is started again goes on where it was. Broken claims (exit
// status 1) and undecided ones (3) are results, and no reason to start a shard again.
namespace netsplit::cli {
namespace {

/// Slurm takes no larger array unless its cluster is set up for it: MaxArraySize is 1001, and the first index 0.
constexpr std::uint64_t kMostTasks = 1'000;

constexpr std::string_view kSlurm = R"(#!/usr/bin/env bash
#SBATCH --job-name=netsplit-sweep
#SBATCH --array=1-{tasks}
#SBATCH --ntasks=1
#SBATCH --cpus-per-task=1
#SBATCH --requeue
# Submit it with sbatch, from a folder that all nodes share. When all tasks have ended:
#   netsplit merge parts/*.jsonl --out results.jsonl
set -euo pipefail
mkdir -p parts
for ((shard = SLURM_ARRAY_TASK_ID; shard <= {shards}; shard += {tasks})); do
  {sweep} --shard "$shard/{shards}" --jobs "${{SLURM_CPUS_PER_TASK:-1}}" \
    --out "parts/$shard.jsonl" || case $? in 1|3) ;; *) exit 4 ;; esac
done
)";

constexpr std::string_view kParallel = R"(#!/usr/bin/env bash
# One shard a core, here. On other machines as well, with the program on each and their names in hosts.txt:
#   parallel --sshloginfile hosts.txt --env shard --return 'parts/{{}}.jsonl' --cleanup shard {{}}
# (and --transferfile for a scenario of your own). Run it again to go on where it was.
set -euo pipefail
mkdir -p parts
shard() {{
  mkdir -p parts
  {sweep} --shard "$1/{shards}" --jobs 1 \
    --out "parts/$1.jsonl" || case $? in 1|3) ;; *) return 4 ;; esac
}}
export -f shard
seq {shards} | SHELL="$BASH" parallel shard {{}}
netsplit merge parts/*.jsonl --out results.jsonl
)";

// tidy: allow family, because this is a real cluster that runs sweeps, not the simulated one
constexpr std::string_view kKubernetesName = "kubernetes";
constexpr std::string_view kKubernetes =
    R"(# An Indexed Job: a pod for each shard. The image has the netsplit program; the claim netsplit-parts is a volume that many
# pods may write. {scenario_note}
# When it is complete, where that volume is: netsplit merge *.jsonl --out results.jsonl
apiVersion: batch/v1
kind: Job
metadata:
  name: netsplit-sweep
spec:
  completionMode: Indexed
  completions: {shards}
  parallelism: {shards}
  backoffLimit: {shards}
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: sweep
          image: netsplit
          command: ["/bin/sh", "-c"]
          args:
            - |
              shard=$((JOB_COMPLETION_INDEX + 1))
              {sweep} --shard "$shard/{shards}" --jobs 1 \
                --out "/parts/$shard.jsonl" || case $? in 1|3) ;; *) exit 4 ;; esac
          resources:
            requests:
              cpu: "1"
          volumeMounts:
            - name: parts
              mountPath: /parts{scenario_mount}
      volumes:
        - name: parts
          persistentVolumeClaim:
            claimName: netsplit-parts{scenario_volume}
)";

std::string command_of(const SweepRequest& request, const std::string& arguments) {
  std::string command = "netsplit sweep " + arguments + " --seeds " + shell_word(request.seeds);
  for (const std::string& v : request.vary) command += " --vary " + shell_word(v);
  for (const std::string& s : request.settings) command += " --set " + shell_word(s);
  return command;
}

/// A key of a config map for this file, which is none of those that are taken.
std::string config_map_key(const std::string& path, std::set<std::string>& taken) {
  std::string key = path.substr(path.find_last_of('/') + 1);
  for (char& c : key)
    if (!std::isalnum(static_cast<unsigned char>(c)) && c != '-' && c != '_' && c != '.') c = '-';
  while (!taken.insert(key).second) key = fmt::format("{}-{}", taken.size(), key);
  return key;
}

std::string kubernetes(const SweepRequest& request) {
  const Input& input = request.what;
  const bool builtin = input.files.empty();
  std::string what = input.named.empty() ? "" : shell_word(input.named);
  std::string from_files;
  std::set<std::string> keys;
  for (const Input::File& file : input.files) {
    const std::string key = config_map_key(file.path, keys);
    what += fmt::format("{}{}{}/scenario/{}", what.empty() ? "" : " ", file.flag, file.flag.empty() ? "" : " ", key);
    from_files += fmt::format(" --from-file={}={}", key, one_line(shell_word(file.path), std::string_view::npos));
  }
  what += assume_arguments(request.arguments.assumptions);
  return fmt::format(
      kKubernetes, fmt::arg("shards", request.shards.value_or(SweepRequest::kShards)),
      fmt::arg("sweep", command_of(request, what)),
      fmt::arg("scenario_note", builtin
                                    ? std::string("The scenario is built in.")
                                    : fmt::format("The scenario comes from a config map:\n#   kubectl create configmap "
                                                  "netsplit-scenario{}",
                                                  from_files)),
      fmt::arg("scenario_mount", builtin ? "" : "\n            - name: scenario\n              mountPath: /scenario"),
      fmt::arg("scenario_volume",
               builtin ? "" : "\n        - name: scenario\n          configMap:\n            name: netsplit-scenario"));
}

}  // namespace

std::vector<std::string> recipes() { return {"slurm", "parallel", std::string(kKubernetesName)}; }

std::string recipe_text(const SweepRequest& request) {
  if (request.recipe == kKubernetesName) return kubernetes(request);
  const std::uint64_t shards = request.shards.value_or(SweepRequest::kShards);
  return fmt::format(fmt::runtime(request.recipe == "slurm" ? kSlurm : kParallel), fmt::arg("shards", shards),
                     fmt::arg("tasks", std::min(shards, kMostTasks)),
                     fmt::arg("sweep", command_of(request, request.what.arguments)));
}

}  // namespace netsplit::cli
