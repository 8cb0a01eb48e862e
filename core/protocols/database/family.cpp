// All that the rest of the program knows of this family.
#include <array>

#include "core/protocols/database/claims.h"
#include "core/protocols/database/client.h"
#include "core/protocols/family.h"

namespace netsplit::database {
namespace {

constexpr std::array kAims{aim_entry<ClientsCommit>()};

constexpr std::array kRoles{
    RoleEntry{.name = "database.client",
              .doc = "Clients that run transactions in any database: transfers, doctors on call, carts, lists, orders, "
                     "or steps of your own.",
              .glyph = "client",
              .draft = &make_draft<Client>,
              .monitors = &WorkloadMonitor::monitors,
              .aims = kAims,
              .asks = kContract,
              .problem = &problem_of_client},
};

constexpr std::array kTerms{
    term_of(kAuditsBalance),      term_of(kShiftCovered),  term_of(kCartWithinLimit),
    term_of(kUniqueOrderNumbers), term_of(kClientsCommit),
};

}  // namespace

const Family& family() {
  static constexpr Family kFamily{.title = "database clients",
                                  .about =
                                      "transfers, doctors on call, carts and orders against any database, and the "
                                      "isolation level at which each of them goes wrong",
                                  .roles = kRoles,
                                  .terms = kTerms,
                                  .default_client = "database.client"};
  return kFamily;
}

}  // namespace netsplit::database
