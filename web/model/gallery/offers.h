#pragma once
#include <string>
#include <vector>

#include "web/model/request.h"

namespace netsplit {

/// A button of the home screen that leads to something other than a lesson.
struct GalleryOffer {
  std::string id;  ///< "new", "shop", "code", "file", "sample.traces", "homework" or "lab"
  const char* icon = nullptr;
  const char* label = "";
  const char* tip = "";
  std::vector<Request> requests;
};
/// `outage` is the scenario that being on call begins with.
std::vector<GalleryOffer> gallery_offers(const std::string& outage);

}  // namespace netsplit
