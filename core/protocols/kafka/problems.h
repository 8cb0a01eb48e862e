#pragma once
#include <optional>
#include <span>

#include "core/protocols/catalog.h"
#include "core/protocols/kafka/clients/publish_step.h"

namespace netsplit::kafka {

/// Settings that Kafka itself would refuse, or with which nothing would ever happen.
std::optional<ConfigProblem> problem_of(std::span<const Role> roles, NodeId node);
/// Of a request step that publishes with these settings. The path is within the step.
std::optional<ConfigProblem> problem_of_publish(const service::Step& step, const PublishSettings& settings,
                                                const BrokerConfig& broker);

}  // namespace netsplit::kafka
