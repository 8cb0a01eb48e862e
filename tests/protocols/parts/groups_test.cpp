#include "core/protocols/parts/raft/groups.h"

#include <catch2/catch_test_macros.hpp>
#include <map>

#include "core/base/rng.h"

namespace netsplit::raft::groups_test {
namespace {

using PlainGroups = Groups<Core, GroupsDisk>;

TEST_CASE("every image of a multi-Raft disk restores each group's last write, and stays short", "[parts]") {
  Rng rng{1};
  PlainGroups groups;
  std::map<GroupId, Term> terms;
  std::vector<std::pair<GroupsDisk, std::map<GroupId, Term>>> images;
  for (Term term = 1; term <= 300; ++term) {
    const auto group = static_cast<GroupId>(2 * rng.below(5));
    groups.write(group, {terms[group] = term, kNobody, {}, {}});
    REQUIRE(groups.image.writes.size() <= 4 * terms.size() + 16);
    images.emplace_back(groups.image, terms);
  }
  for (const auto& [image, expected] : images) {
    PlainGroups restarted;
    restarted.start(image);
    std::map<GroupId, Term> found;
    for (GroupId group = 0; group < restarted.written_end(); ++group)
      if (const Disk* disk = restarted.written(group)) found[group] = disk->term;
    REQUIRE(found == expected);
  }
}

}  // namespace
}  // namespace netsplit::raft::groups_test
