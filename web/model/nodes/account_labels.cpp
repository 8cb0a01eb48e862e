#include "web/model/nodes/account_labels.h"

#include "core/protocols/cloud_reader.h"
#include "web/base/words.h"

namespace netsplit {

std::vector<std::string> account_labels(const World& world) {
  const CloudReader* reader = cloud_reader_of(world);
  if (!reader) return {};
  const auto cloud = reader->cloud(world);
  std::vector<std::string> labels(cloud->machines.size());
  const std::string* first = nullptr;
  bool has_several = false;
  for (const aws::Cloud::Resource& resource : cloud->resources) {
    if (resource.account.empty()) continue;
    if (!first) first = &resource.account;
    has_several = has_several || resource.account != *first;
    for (const std::size_t machine : resource.machines)
      labels[machine] = trf("account {}", reader->account_name(*cloud, resource.account));
  }
  if (!has_several) return {};
  return labels;
}

}  // namespace netsplit
