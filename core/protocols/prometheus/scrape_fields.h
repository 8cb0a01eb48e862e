#pragma once
#include <string>
#include <vector>

#include "core/text/cursor.h"

// Which fields of a scrape's configuration are applied or harmless. Every other field could keep an alert from firing.
namespace netsplit::prometheus {

/// The other fields of a prometheus.yml, outside its `scrape_configs`. Throws a FileError for a misspelt one, as Prometheus does.
std::vector<Cursor> unread_in_server_config(const Cursor& root);
/// The same for one entry of `scrape_configs`.
std::vector<Cursor> unread_in_scrape_config(const Cursor& config);
/// Of a ServiceMonitor or a PodMonitor.
std::vector<Cursor> unread_in_monitor(const Cursor& monitor);
/// Of the operator's Prometheus object.
std::vector<Cursor> unread_in_server_object(const Cursor& server);

}  // namespace netsplit::prometheus
