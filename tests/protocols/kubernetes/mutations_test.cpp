#include "tests/protocols/mutations.h"

#include "tests/protocols/kubernetes/random_runs.h"

namespace netsplit::kubernetes {

TEST_CASE("every mutation of Kubernetes is caught", "[property]") {
  check_mutations({.folder = "kubernetes", .roles = "kubernetes", .random_text = &random_cluster});
}

}  // namespace netsplit::kubernetes
