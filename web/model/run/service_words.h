#pragma once
#include <string>

#include "core/timeline/outages.h"
#include "web/model/run/story.h"

namespace netsplit {

/// The verdict on the claims, together with how clients are served at the moment shown: whoever reads it first wants to know
/// whether the system does anything for anybody. An outage is never good news, whatever holds meanwhile; and it is over as soon
/// as somebody is served, even where a claim says that this came too late.
RunVerdict with_service(RunVerdict claims, const ServiceState& service, const Timeline& timeline);

/// What is said aloud when clients are served again.
std::string recovery_words(const ServiceState& service);

}  // namespace netsplit
