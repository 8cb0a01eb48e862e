#include "core/protocols/prometheus/scrape_fields.h"

#include <fmt/format.h>

#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit::prometheus {
namespace {

/// Lists are separated by spaces. Paths, credentials and protocols count as understood: they are taken to work.
struct FieldNames {
  std::string understood;
  std::string_view not_modelled = {};
  bool refuses_typos = true;
};

constexpr char kScrapeFormats[] =
    " scrape_interval scrape_timeout scrape_protocols scrape_failure_log_file scrape_native_histograms "
    "always_scrape_classic_histograms metric_name_validation_scheme metric_name_escaping_scheme extra_scrape_metrics "
    "keep_dropped_targets";
constexpr std::string_view kScrapeLimits =
    "sample_limit target_limit label_limit label_name_length_limit label_value_length_limit body_size_limit "
    "convert_classic_histograms_to_nhcb rule_query_offset params";

/// Limits of 0, and empty lists, are the defaults.
bool has_effect(const Cursor& field) {
  return field.size() > 0 || !(field.text().empty() || is_one_of(field.text(), "0 0s false"));
}

void add_unread_fields(const Cursor& map, const FieldNames& names, std::vector<Cursor>& unread) {
  for (const Cursor& field : map.items()) {
    if (is_one_of(field.key(), names.understood) || field.key().ends_with("_sd_configs")) continue;
    // A name that is near no known one may be that of a newer release.
    if (names.refuses_typos && !is_one_of(field.key(), names.not_modelled))
      if (const std::string hint = did_you_mean(field.key(), words_in(names.understood)); !hint.empty())
        field.refuse(
            fmt::format("found the field {}, expected one that Prometheus knows{}", in_quotes(field.key()), hint));
    if (has_effect(field)) unread.push_back(field);
  }
}

}  // namespace

std::vector<Cursor> unread_in_server_config(const Cursor& root) {
  std::vector<Cursor> unread;
  add_unread_fields(root,
                    {"global rule_files scrape_configs alerting remote_write remote_read storage tracing otlp runtime",
                     "scrape_config_files"},
                    unread);
  add_unread_fields(root["global"],
                    {std::string("evaluation_interval external_labels query_log_file") + kScrapeFormats, kScrapeLimits},
                    unread);
  add_unread_fields(root["alerting"], {"alertmanagers"}, unread);
  return unread;
}

std::vector<Cursor> unread_in_scrape_config(const Cursor& config) {
  std::string understood =
      "job_name static_configs relabel_configs metric_relabel_configs metrics_path scheme honor_labels "
      "honor_timestamps "
      "track_timestamps_staleness enable_compression fallback_scrape_protocol scrape_classic_histograms basic_auth "
      "authorization oauth2 bearer_token bearer_token_file tls_config follow_redirects enable_http2 http_headers "
      "proxy_url "
      "no_proxy proxy_from_environment proxy_connect_header native_histogram_bucket_limit "
      "native_histogram_min_bucket_factor";
  if (config["metrics_path"].is("/probe")) understood += " params";
  std::vector<Cursor> unread;
  add_unread_fields(config, {understood + kScrapeFormats, kScrapeLimits}, unread);
  for (const Cursor& group : config["static_configs"].items()) add_unread_fields(group, {"targets labels"}, unread);
  for (const Cursor& discovery : config["kubernetes_sd_configs"].items()) {
    add_unread_fields(discovery,
                      {"role namespaces api_server kubeconfig_file tls_config authorization bearer_token "
                       "bearer_token_file follow_redirects enable_http2"},
                      unread);
    add_unread_fields(discovery["namespaces"], {"names"}, unread);
  }
  return unread;
}

std::vector<Cursor> unread_in_monitor(const Cursor& monitor) {
  const FieldNames of_spec{
      "selector namespaceSelector endpoints podMetricsEndpoints jobLabel targetLabels podTargetLabels "
      "selectorMechanism "
      "serviceDiscoveryRole scrapeProtocols fallbackScrapeProtocol scrapeClassicHistograms keepDroppedTargets",
      {},
      false};
  const FieldNames of_endpoint{
      "port portNumber targetPort interval scrapeTimeout relabelings metricRelabelings path scheme honorLabels "
      "honorTimestamps trackTimestampsStaleness filterRunning tlsConfig basicAuth authorization oauth2 bearerTokenFile "
      "bearerTokenSecret followRedirects enableHttp2 proxyUrl",
      {},
      false};
  const Cursor spec = monitor["spec"];
  std::vector<Cursor> unread;
  add_unread_fields(spec, of_spec, unread);
  for (const Cursor& endpoint : spec["endpoints"].or_else(spec["podMetricsEndpoints"]).items())
    add_unread_fields(endpoint, of_endpoint, unread);
  return unread;
}

std::vector<Cursor> unread_in_server_object(const Cursor& server) {
  // Most of its fields describe the server's own pods.
  std::vector<Cursor> unread = server["spec"].items();
  std::erase_if(unread, [](const Cursor& field) {
    const std::string_view key = field.key();
    return !has_effect(field) || !(key.starts_with("enforced") || key.ends_with("Limit") ||
                                   (key.ends_with("Selector") && contains_any(key, {"Monitor", "rule"})) ||
                                   is_one_of(key,
                                             "scrapeClasses additionalScrapeConfigs additionalAlertRelabelConfigs "
                                             "ruleQueryOffset ignoreNamespaceSelectors"));
  });
  return unread;
}

}  // namespace netsplit::prometheus
