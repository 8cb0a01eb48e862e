// The paths, and which lessons they take in which order. tests/web/model/gallery/paths_test.cpp sees to it that each name exists, and that the
// first path leaves out no lesson.
#include "web/model/gallery/paths.h"

#include <algorithm>
#include <map>
#include <memory>

#include "core/scenario/lesson.h"
#include "web/base/words.h"
#include "web/model/gallery/find_entry.h"

namespace netsplit {
namespace {

/// In the order of a course: why systems become distributed, what that costs, and how it is mended.
constexpr PathChapter kFromTheBeginning[] = {
    {later("From one server to many"),
     "services/one_to_many cdn/old_price_in_sydney cdn/old_price_in_sydney_cured cdn/five_ways cdn/stampede "
     "cdn/stampede_cured "
     "cdn/origin_down cdn/how_big_a_cache"},
    {later("One database and its copies"),
     "replication/saved_and_gone replication/saved_and_gone_cured replication/back_in_time "
     "replication/back_in_time_cured "
     "replication/forty_three_seconds replication/forty_three_seconds_cured replication/two_seconds_of_patience "
     "replication/split_brain replication/split_brain_cured replication/slot_filled_disk "
     "replication/slot_filled_disk_cured"},
    {later("When a third-party service fails"),
     "third_party/their_outage third_party/bulkhead third_party/their_outage_cured third_party/charged_twice "
     "third_party/charged_twice_cured"},
    {later("Work that waits in a queue"),
     "queues/duplicate_mail queues/mail_lost queues/once_in_effect queues/slow_work queues/still_at_work "
     "queues/poison_message "
     "queues/dead_letters queues/order_lost queues/message_groups services/store_outage services/store_outage_cured"},
    {later("The eight fallacies"),
     "fallacies/reliable fallacies/reliable_cured fallacies/latency fallacies/latency_cured fallacies/bandwidth "
     "fallacies/bandwidth_cured fallacies/secure fallacies/secure_cured fallacies/early_data "
     "fallacies/early_data_cured "
     "fallacies/expired fallacies/expired_cured fallacies/new_issuer fallacies/new_issuer_cured fallacies/topology "
     "fallacies/topology_cured fallacies/moved_address fallacies/moved_address_cured fallacies/administrator "
     "fallacies/administrator_cured fallacies/machine_quota fallacies/machine_quota_cured fallacies/transport_cost "
     "fallacies/transport_cost_cured fallacies/public_address fallacies/homogeneous fallacies/homogeneous_cured "
     "fallacies/all_eight fallacies/all_eight_cured"},
    {later("Load, retries and slow answers"),
     "services/nearly_busy services/one_line services/two_choices services/hash_ring services/new_version "
     "services/new_version_cured services/too_late services/too_late_cured services/sixty_four_calls "
     "services/sixty_four_calls_cured services/in_step services/retry_storm services/retry_storm_cured "
     "services/tail_at_scale "
     "services/tail_hedged services/tail_tied"},
    {later("When only half of the work is done"),
     "payment/dual_write payment/second_click payment/idempotency_keys payment/outbox payment/mailer_down payment/saga "
     "payment/choreography"},
    {later("Clocks, and what came first"),
     "time/profile_or_password time/count_instead time/both_kept time/hybrid_clock time/commit_wait "
     "time/asymmetric_link "
     "time/as_close_as_can_be time/leap_second time/money_that_never_was time/money_that_never_was_cured "
     "correctness/one_at_a_time time/two_holders "
     "time/watchdog time/two_holders_cured"},
    {later("Consensus"),
     "raft/steady_state raft/leader_crash raft/majority_partition raft/minority_partition raft/split_votes "
     "raft/flapping_link "
     "raft/half_cut_leader raft/half_cut_leader_cured raft/forgotten_vote raft/disk_lost_without_sync "
     "raft/stale_lease_read "
     "raft/figure_8 raft/figure_8_broken raft/slow_follower_snapshot raft/lossy_network raft/geo_regions "
     "raft/joint_consensus "
     "raft/single_server_membership raft/single_server_membership_bug"},
    {later("Transactions"),
     "transactions/two_phase_commit transactions/two_phase_blocked transactions/three_phase_commit "
     "transactions/three_phase_split transactions/paxos_commit correctness/lost_update "
     "correctness/lost_update_cured "
     "correctness/write_skew correctness/write_skew_cured"},
    {later("Paxos and its relatives"),
     "agreement/duelling_proposers agreement/duelling_proposers_cured agreement/adopted_value "
     "agreement/flexible_quorums agreement/view_change agreement/replica_that_forgot agreement/zookeeper_stale_read "
     "agreement/zookeeper_sync agreement/zookeeper_lock agreement/epaxos_two_orders"},
    {later("Servers that lie, and all protocols side by side"),
     "agreement/one_liar_among_three agreement/one_liar_among_four agreement/pbft_third_phase agreement/lying_leader "
     "agreement/which_one agreement/side_by_side"},
    {later("Kafka"),
     "kafka/where_does_it_go kafka/faster_alone kafka/one_copy kafka/leader_came_back kafka/rebalance_storm "
     "kafka/rebalance_storm_cured kafka/monday_morning kafka/monday_morning_cured kafka/poison_message "
     "kafka/share_group kafka/exactly_once_mail kafka/exactly_once_mail_cured kafka/missed_deletion "
     "kafka/event_driven_shop kafka/your_settings"},
    {later("How Kafka has lost records, and what cured it"),
     "kafka/jepsen_2013 kafka/jepsen_2013_cured kafka/watermark_truncation kafka/watermark_truncation_cured "
     "kafka/diverged_logs kafka/diverged_logs_cured kafka/missed_leader_change kafka/missed_leader_change_cured "
     "kafka/last_replica_standing kafka/last_replica_standing_cured kafka/zombie_producer kafka/zombie_producer_cured "
     "kafka/late_commit kafka/late_commit_cured kafka/hanging_transaction kafka/hanging_transaction_cured"},
    {later("Kubernetes"),
     "kubernetes/yaml_to_pod kubernetes/node_dies kubernetes/rollout_loses_requests kubernetes/rollback "
     "kubernetes/liveness_probe kubernetes/who_is_evicted kubernetes/autoscaler_and_apply "
     "kubernetes/budget_blocks_drain kubernetes/your_manifests"},
    {later("How Kubernetes clusters have failed, and what cured it"),
     "kubernetes/two_pods_one_name kubernetes/two_pods_one_name_cured "
     "kubernetes/webhook_lockout kubernetes/webhook_lockout_cured "
     "kubernetes/dns_outage kubernetes/dns_outage_cured "
     "kubernetes/five_second_dns kubernetes/five_second_dns_cured "
     "kubernetes/healthy_nodes_evicted kubernetes/healthy_nodes_evicted_cured "
     "kubernetes/control_plane_flood kubernetes/control_plane_flood_cured "
     "kubernetes/readiness_cascade kubernetes/readiness_cascade_cured "
     "kubernetes/preemption_chain kubernetes/preemption_chain_cured "
     "kubernetes/vanished_label kubernetes/vanished_label_cured "
     "kubernetes/delete_herd kubernetes/delete_herd_cured"},
    {later("Several leaders, and data that merges"),
     "conflicts/two_leaders conflicts/two_leaders_cured conflicts/fast_clock conflicts/fast_clock_cured "
     "conflicts/star_without_hub conflicts/star_without_hub_cured conflicts/shopping_cart "
     "conflicts/shopping_cart_cured "
     "conflicts/counted_twice conflicts/counted_twice_cured conflicts/typing_together conflicts/typing_together_cured "
     "conflicts/tombstones conflicts/tombstones_cured"},
    {later("Quorums, consistency and CAP"),
     "dynamo/quorums dynamo/shopping_cart dynamo/shopping_cart_cured dynamo/stand_ins dynamo/half_a_minute_an_hour "
     "dynamo/how_soon dynamo/new_then_old dynamo/new_then_old_cured dynamo/who_is_gone "
     "correctness/what_linearizable_means "
     "correctness/stale_reads correctness/read_your_writes correctness/gone_after_ok replication/one_cut_five_stores "
     "replication/a_quiet_day"},
    {later("More data than one machine can hold"),
     "sharding/resharding_day sharding/resharding_day_cured sharding/moving_at_noon sharding/stale_router "
     "sharding/stale_router_cured sharding/celebrity sharding/celebrity_cured sharding/slowest_shard "
     "sharding/slowest_shard_cured sharding/three_of_five_thousand"},
    {later("Isolation levels in PostgreSQL and MySQL"),
     "databases/repeatable_read_transfer databases/two_doctors databases/rds_long_fork"},
    {later("Aurora, Spanner and CockroachDB"),
     "databases/replica_lag databases/log_only databases/zone_and_one_more databases/coordinator_crashes "
     "databases/commit_wait databases/causal_reverse databases/clock_400ms_off databases/hot_range "
     "databases/data_near_readers databases/two_region_commit databases/choose_for_a_shop"},
    {later("Going further"),
     "replication/broken_link replication/all_ask_the_tail replication/all_ask_the_tail_cured replication/half_written "
     "replication/half_written_cured search/worked_on_my_seed search/next_tuesday search/adversarys_seat"},
};

constexpr PathChapter kOnCall[] = {
    {later("Why it doesn't recover"),
     "services/retry_storm services/retry_storm_cured services/sixty_four_calls services/sixty_four_calls_cured "
     "services/in_step"},
    {later("Another service is down"),
     "third_party/their_outage third_party/bulkhead third_party/their_outage_cured cdn/origin_down "
     "services/store_outage "
     "services/store_outage_cured"},
    {later("Too many requests at once"),
     "services/nearly_busy cdn/stampede cdn/stampede_cured services/too_late services/too_late_cured "
     "sharding/celebrity "
     "sharding/celebrity_cured"},
    {later("The database failed over"),
     "replication/forty_three_seconds replication/forty_three_seconds_cured replication/split_brain "
     "replication/split_brain_cured "
     "replication/slot_filled_disk replication/slot_filled_disk_cured"},
    {later("It was only a small change"),
     "services/new_version services/new_version_cured fallacies/expired fallacies/expired_cured fallacies/topology "
     "fallacies/topology_cured fallacies/machine_quota"},
    {later("Jobs that never finish"),
     "queues/poison_message queues/dead_letters queues/slow_work queues/still_at_work"},
    {later("Kafka lags, or records are missing"),
     "kafka/faster_alone kafka/rebalance_storm kafka/rebalance_storm_cured kafka/one_copy kafka/monday_morning "
     "kafka/monday_morning_cured"},
};

constexpr PathChapter kInterview[] = {
    {later("How do you design a system that scales?"),
     "services/one_to_many cdn/five_ways services/two_choices services/hash_ring sharding/resharding_day "
     "sharding/resharding_day_cured"},
    {later("What does the CAP theorem say?"),
     "replication/one_cut_five_stores replication/a_quiet_day dynamo/quorums correctness/what_linearizable_means"},
    {later("How is a leader elected?"), "raft/steady_state raft/leader_crash raft/majority_partition raft/split_votes"},
    {later("Is exactly-once delivery possible?"),
     "queues/duplicate_mail queues/mail_lost queues/once_in_effect payment/idempotency_keys"},
    {later("How do you keep two databases in sync?"),
     "payment/dual_write payment/outbox payment/saga transactions/two_phase_commit transactions/two_phase_blocked"},
    {later("How does a distributed lock work?"), "time/two_holders time/watchdog time/two_holders_cured"},
    {later("What does a retry cost?"),
     "services/retry_storm services/retry_storm_cured services/in_step services/tail_at_scale"},
};

constexpr LearningPath kPaths[] = {
    {"beginning", later("Distributed systems from the beginning"), later("All lessons, in the order of a course."),
     kFromTheBeginning},
    {"on_call", later("For people on call"), later("What takes systems down, and what brings them back."), kOnCall},
    {"interview", later("Interview questions"), later("Common questions, each answered by a run."), kInterview},
};

std::vector<std::string_view> names_in(std::string_view list) {
  std::vector<std::string_view> names;
  while (!list.empty()) {
    names.push_back(list.substr(0, list.find(' ')));
    list.remove_prefix(std::min(list.size(), names.back().size() + 1));
  }
  return names;
}

}  // namespace

std::span<const LearningPath> learning_paths() { return kPaths; }

const LearningPath* find_path(std::string_view id) {
  const auto* found =
      std::find_if(std::begin(kPaths), std::end(kPaths), [&](const LearningPath& p) { return p.id == id; });
  return found == std::end(kPaths) ? nullptr : found;
}

std::vector<std::string_view> lessons_of(const LearningPath& path) {
  std::vector<std::string_view> all;
  for (const PathChapter& chapter : path.chapters)
    for (const std::string_view name : names_in(chapter.lessons)) all.push_back(name);
  return all;
}

std::string_view next_on(const LearningPath& path, std::string_view lesson) {
  const std::vector<std::string_view> all = lessons_of(path);
  const auto found = std::find(all.begin(), all.end(), lesson);
  return found == all.end() || found + 1 == all.end() ? std::string_view() : *(found + 1);
}

void lead_along(const LearningPath* path, Scenario& scenario) {
  const std::string_view next = path && scenario.lesson ? next_on(*path, scenario.name) : std::string_view();
  if (next.empty()) return;
  auto lesson = std::make_shared<Lesson>(*scenario.lesson);
  lesson->next = next;
  scenario.lesson = std::move(lesson);
}

const std::string& title_of(const std::string& scenario) {
  static std::map<std::string, std::string> known;
  const auto [title, is_new] = known.emplace(scenario, scenario);
  if (!is_new) return title->second;
  const auto loaded = load_builtin(scenario);
  const auto* found = std::get_if<Scenario>(&loaded);
  if (found && !found->title.empty()) title->second = found->title;
  return title->second;
}

std::vector<GallerySection> sections_of(const LearningPath& path, std::span<const GalleryEntry> entries) {
  std::vector<GallerySection> sections;
  for (const PathChapter& chapter : path.chapters) {
    GallerySection& section = sections.emplace_back();
    section.topic = tr(chapter.title);
    for (const std::string_view name : names_in(chapter.lessons))
      if (const auto entry = find_entry(entries, name)) section.entries.push_back(*entry);
  }
  return sections;
}

std::optional<Recommendation> recommend_on(const LearningPath& path, std::span<const GalleryEntry> entries) {
  using Why = Recommendation::Why;
  std::optional<std::size_t> first;
  bool begun = false;
  for (const std::string_view name : lessons_of(path)) {
    const auto entry = find_entry(entries, name);
    if (!entry) continue;
    if (entries[*entry].begun()) return Recommendation{Why::go_on, *entry};
    begun = begun || entries[*entry].finished();
    if (!first && entries[*entry].has_lesson() && !entries[*entry].finished()) first = entry;
  }
  if (!first) return std::nullopt;
  return Recommendation{begun ? Why::next : Why::start, *first};
}

PathProgress follow(const LearningPath& path, std::span<const GalleryEntry> entries) {
  PathProgress progress{.path = &path, .next = recommend_on(path, entries)};
  for (const std::string_view name : lessons_of(path)) {
    const auto entry = find_entry(entries, name);
    if (!entry) continue;
    ++progress.lessons;
    if (entries[*entry].finished()) ++progress.done;
  }
  return progress;
}

}  // namespace netsplit
