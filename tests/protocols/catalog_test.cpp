#include "core/protocols/catalog.h"

#include <algorithm>
#include <array>
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "core/checkers/transactions/transaction_claims.h"
#include "core/scenario/compare/side_by_side.h"

namespace netsplit::catalog_test {
namespace {

/// Visits options and checks that each is declared as a reader can use it.
class Inspect final : public Options {
 public:
  std::set<std::string> names;
  std::vector<std::string> choices_of_mutation;

  void duration(std::string_view name, Duration& value, Duration lo, Duration hi, std::string_view doc) override {
    declare(name, doc);
    CHECK((lo <= value && value <= hi));
  }
  void integer(std::string_view name, std::int64_t& value, std::int64_t lo, std::int64_t hi,
               std::string_view doc) override {
    declare(name, doc);
    CHECK((lo <= value && value <= hi));
  }
  void ratio(std::string_view name, Ratio&, std::string_view doc) override { declare(name, doc); }
  void flag(std::string_view name, bool&, std::string_view doc) override { declare(name, doc); }
  void text(std::string_view name, std::string&, std::size_t, std::string_view doc) override { declare(name, doc); }
  void choice(std::string_view name, int& value, std::span<const std::string_view> of, std::string_view doc) override {
    declare(name, doc);
    CHECK((value >= 0 && static_cast<std::size_t>(value) < of.size()));
    if (name == "mutation") choices_of_mutation.assign(of.begin(), of.end());
  }
  void distribution(std::string_view name, Distribution&, std::string_view doc) override { declare(name, doc); }
  void node(std::string_view name, NodeId&, std::string_view doc) override { declare(name, doc); }
  void nodes(std::string_view name, std::vector<NodeId>&, std::string_view doc) override { declare(name, doc); }
  void items(std::string_view name, std::size_t longest, const std::function<void(Options&)>& item,
             std::string_view doc) override {
    declare(name, doc);
    CHECK(longest > 0);
    Inspect inside;
    item(inside);
    CHECK_FALSE(inside.names.empty());
  }

 private:
  void declare(std::string_view name, std::string_view doc) {
    INFO(name);
    CHECK(names.insert(std::string(name)).second);
    CHECK(doc.ends_with('.'));
  }
};

}  // namespace

TEST_CASE("each role of the catalog can be found, set up and built", "[catalog]") {
  REQUIRE(catalog().size() >= 2);
  for (const RoleEntry& entry : catalog()) {
    INFO(entry.name);
    CHECK(find_role(entry.name) == &entry);
    CHECK_FALSE(entry.doc.empty());
    Inspect inspect;
    const auto draft = entry.draft();
    draft->options(inspect);
    CHECK_FALSE(inspect.names.empty());
    CHECK(draft->build() == entry.draft()->build());
  }
  CHECK(find_role("raft.sever") == nullptr);
}

/// Its own, those of the one role that it cannot run without, and those of the servers whose companion it is.
std::set<std::string_view> claims_watched_with(const RoleEntry& entry) {
  std::vector<const RoleEntry*> asked;
  for (const RoleEntry& other : catalog())
    if (!entry.asks.empty() && other.contract == entry.asks && &other != &entry) asked.push_back(&other);
  // Of several products with one contract, a manager serves its own: postgres.patroni serves postgres.server.
  const auto product_of = [](const RoleEntry& role) { return role.name.substr(0, role.name.find('.')); };
  const auto is_other_product = [&](const RoleEntry* other) { return product_of(*other) != product_of(entry); };
  if (!std::all_of(asked.begin(), asked.end(), is_other_product)) std::erase_if(asked, is_other_product);
  std::set<std::string_view> claims;
  if (asked.size() == 1) claims = claims_watched_with(*asked[0]);
  std::vector<const RoleEntry*> watched{&entry};
  for (const Contender& contender : contenders())
    for (const Companion& companion : contender.companions)
      if (companion.role == entry.name) watched.push_back(find_role(contender.role));
  for (const RoleEntry* role : watched)
    for (const Monitor& m : role->monitors(std::array{node_id(0)}))
      for (const Label* claim : m.claims()) claims.insert(claim->name);
  return claims;
}

TEST_CASE("each mutation of the catalog is a choice of its role, and is caught by one of its claims or aims",
          "[catalog]") {
  for (const RoleEntry& entry : catalog()) {
    INFO(entry.name);
    Inspect inspect;
    entry.draft()->options(inspect);
    std::set<std::string_view> claims = claims_watched_with(entry);
    for (const AimEntry& aim : entry.aims) claims.insert(aim.claim->name);
    if (entry.contract == database::kContract || entry.asks == database::kContract)
      for (const checkers::IsolationClaim& claim : checkers::kIsolationClaims) claims.insert(claim.name);
    const auto& names = inspect.choices_of_mutation;
    CHECK(entry.mutations.size() == (names.empty() ? 0 : names.size() - 1));
    for (const MutationEntry& m : entry.mutations) {
      INFO(m.name);
      CHECK(std::find(names.begin(), names.end(), m.name) != names.end());
      CHECK(claims.count(m.caught_by) == 1);
    }
  }
}

TEST_CASE("each request of the catalog can be written down again as it was built", "[catalog]") {
  for (const RoleEntry& entry : catalog())
    for (const RequestEntry& request : entry.requests) {
      INFO(request.name);
      const auto draft = request.draft();
      const Value built = draft->build();
      CHECK(draft->assume(built));
      CHECK(draft->build() == built);
    }
}

}  // namespace netsplit::catalog_test
