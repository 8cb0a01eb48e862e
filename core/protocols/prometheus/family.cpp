// All that the rest of the program knows of this family.
#include <array>

#include "core/protocols/family.h"
#include "core/protocols/parts/process_hooks.h"
#include "core/protocols/prometheus/claims.h"
#include "core/protocols/prometheus/dashboard_importer.h"
#include "core/protocols/prometheus/health.h"
#include "core/protocols/prometheus/mutations.h"
#include "core/protocols/prometheus/rule_importer.h"
#include "core/protocols/prometheus/server.h"
#include "core/protocols/prometheus/store.h"

namespace netsplit::prometheus {
namespace {

constexpr std::array kAims{aim_entry<AlertFired>()};

constexpr std::array kRoles{
    RoleEntry{.name = "prometheus.server",
              .doc = "Scrapes the metrics of other nodes, stores them, and evaluates recording and alerting rules.",
              .glyph = "server",
              .draft = &make_draft<Server>,
              .process = &kLifeHooks<Server>,
              .mutations = kServerMutations,
              .monitors = &ServerMonitor::monitors,
              .aims = kAims},
};

constexpr std::array kNotes{
    NoteWords{"scrape failed", told_as("cannot scrape its target number {}")},
    NoteWords{"alert pending", told_as("has newly pending alerts: {}")},
    NoteWords{"alert firing", told_as("has newly firing alerts: {}")},
    NoteWords{"alert resolved", told_as("has newly resolved alerts: {}")},
    NoteWords{"out of memory", told_as("runs out of memory with {} series")},
};

constexpr std::array kTerms{
    term_of(kPendingBeforeFiring),
    term_of(kNoStaleSeries),
    term_of(kAlertFired),
    GlossaryTerm{
        "scrape interval",
        told_as(
            "How often a monitoring system asks each target for its metrics. It sees a state only at those moments.")},
    GlossaryTerm{
        "cardinality",
        told_as("How many series a metric has: one for each combination of label values. Each series takes memory.")},
    GlossaryTerm{
        "burn rate",
        told_as(
            "How fast errors use up an error budget. At a burn rate of 1, the budget lasts exactly for its period.")},
    GlossaryTerm{"PromQL",
                 told_as("The language in which Prometheus is asked about time series, in dashboards and in alerts.")},
};

constexpr std::array kSynonyms{
    RoleSynonyms{"prometheus.server", "prometheus monitoring metrics grafana victoriametrics mimir thanos"},
};

constexpr std::array kFileOptions{&kRuleFileOption, &kDashboardFileOption};
constexpr std::array kExporters{&kOwnExporter};

}  // namespace

const Family& family() {
  static constexpr Family kFamily{
      .title = "Prometheus",
      .about = "what the monitoring shows beside what happened, and whether your alert would have fired",
      .roles = kRoles,
      .notes = kNotes,
      .terms = kTerms,
      .synonyms = kSynonyms,
      .file_options = kFileOptions,
      .complete_roles = &complete_servers,
      .health_probe = &health_probe,
      .exporters = kExporters,
      .metrics_store = &kMetricsStore,
      .transport = Transport::tcp};
  return kFamily;
}

}  // namespace netsplit::prometheus
