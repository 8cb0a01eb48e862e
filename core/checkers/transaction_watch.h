#pragma once

namespace netsplit::checkers {

/// Gathers what the clients of a database see.
class TransactionWatch {};

}  // namespace netsplit::checkers
