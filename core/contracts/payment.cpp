#include "core/contracts/payment.h"

namespace netsplit::payment {

std::string_view name_of(OperationKind kind) {
  static constexpr std::array<std::string_view, kOperationKinds> kNames{"charge", "refund", "mail", "apology"};
  return kNames[static_cast<std::size_t>(kind)];
}

std::uint64_t key_of(const Operation& operation) {
  return operation.subject * kOperationKinds + static_cast<std::uint64_t>(operation.kind) + 1;
}

std::string_view name_of(Page page) {
  static constexpr std::string_view kNames[] = {"no answer", "accepted", "confirmed", "failed"};
  return kNames[static_cast<std::size_t>(page)];
}

void Operation::describe(Describer& d) const {
  d.text("what", name_of(kind));
  d.text("for", queue::name_of(subject, d));
  if (customer != kNobody) d.node("customer", customer);
  if (cents != 0) d.number("cents", cents);
}

}  // namespace netsplit::payment
