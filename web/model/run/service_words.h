#pragma once
#include <string>

#include "core/timeline/outages.h"
#include "web/model/run/story.h"

namespace netsplit {

/// Adds to the verdict on the claims how clients are served at the moment shown, because that is what a reader wants to
/// know first. An outage is always bad news, whichever claims hold. It ends as soon as a client is served, even if a
/// claim says that this came too late.
RunVerdict with_service(RunVerdict claims, const ServiceState& service, const Timeline& timeline);

/// What is said aloud when clients are served again.
std::string recovery_words(const ServiceState& service);

}  // namespace netsplit
