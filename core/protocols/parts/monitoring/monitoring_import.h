#pragma once
#include <optional>
#include <string>
#include <utility>

#include "core/protocols/parts/monitoring/alerting.h"
#include "core/protocols/parts/monitoring/monitoring.h"
#include "core/text/credentials.h"
#include "core/text/file_error.h"

// What the importers of monitoring systems' files share.
namespace netsplit::parts {

/// How a label whose value was left out begins in an imported rule.
inline std::string redacted_label(const std::string& name) { return "'" + name + "': '" + std::string(kRedacted); }

}  // namespace netsplit::parts
