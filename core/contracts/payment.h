#pragma once
#include <array>
#include <cstdint>
#include <string_view>

#include "core/base/describer.h"
#include "core/base/ids.h"
#include "core/contracts/queue.h"

// What any shop and any provider of payments or e-mail answers. An order is paid and confirmed by e-mail: three parties, with no
// transaction around them. (Helland, "Life beyond distributed transactions", CIDR 2007; Garcia-Molina and Salem, "Sagas", SIGMOD 1987.)
namespace netsplit::payment {

/// Identifies an order by its customer and a number, in the same format as a queue::MessageId.
using OrderId = std::uint64_t;

enum class OperationKind : std::uint8_t { charge, refund, mail, apology };
inline constexpr std::size_t kOperationKinds = 4;

/// A side effect that a provider carries out, and that cannot be undone.
struct Operation {
  OperationKind kind = OperationKind::mail;
  std::uint64_t subject = 0;  ///< An order, or a message of a queue.
  NodeId customer = kNobody;  ///< Who is notified; kNobody if no customer is modelled.
  std::int64_t cents = 0;
  void describe(Describer& d) const;
  bool operator==(const Operation&) const = default;
};
std::string_view name_of(OperationKind kind);
/// The idempotency key that makes a provider carry out this operation only once.
std::uint64_t key_of(const Operation& operation);

/// Emitted by a provider each time that an operation has taken effect.
struct Performed {
  static constexpr std::string_view kName = "operation performed";
  Operation operation;
  void describe(Describer& d) const { operation.describe(d); }
  bool operator==(const Performed&) const = default;
};

/// A request to a provider.
template <OperationKind kKind>
struct Ask {
  static constexpr std::array<std::string_view, kOperationKinds> kNames{"charge", "refund", "send mail",
                                                                        "send apology"};
  static constexpr std::string_view kName = kNames[static_cast<std::size_t>(kKind)];
  Operation operation;
  std::uint64_t key = 0;  ///< The idempotency key; 0 if there is none.
  NodeId then = kNobody;  ///< For a charge, who is then asked for the mail. For a mail, who gets the answer.
  void describe(Describer& d) const {
    operation.describe(d);
    d.flag("idempotency key", key != 0);
  }
  /// Asks for ten times the amount. A forged request gets its own key, as a new request would.
  Ask tampered(std::uint64_t fresh) const {
    Ask other = *this;
    other.operation.cents *= 10;
    if (fresh != 0 && key != 0) other.key = fresh << 32 | key;
    return other;
  }
  bool operator==(const Ask&) const = default;
};
using Charge = Ask<OperationKind::charge>;
using Refund = Ask<OperationKind::refund>;
using SendMail = Ask<OperationKind::mail>;
using SendApology = Ask<OperationKind::apology>;

/// Provider to whoever asked.
template <OperationKind kKind>
struct Done {
  static constexpr std::array<std::string_view, kOperationKinds> kNames{"charged", "refunded", "mail sent",
                                                                        "apology sent"};
  static constexpr std::string_view kName = kNames[static_cast<std::size_t>(kKind)];
  Operation operation;
  bool ok = true;  ///< False if a charge was declined.
  void describe(Describer& d) const {
    operation.describe(d);
    d.flag("done", ok, ok ? Tone::good : Tone::bad);
  }
  bool operator==(const Done&) const = default;
};

/// Provider to customer: a line of the card's statement, a mail in the mailbox.
template <OperationKind kKind>
struct Notice {
  static constexpr std::array<std::string_view, kOperationKinds> kNames{"card charged", "card refunded", "mail",
                                                                        "apology"};
  static constexpr std::string_view kName = kNames[static_cast<std::size_t>(kKind)];
  Operation operation;
  void describe(Describer& d) const { operation.describe(d); }
  bool operator==(const Notice&) const = default;
};

/// Customer to shop. A second click sends the same once more.
struct PlaceOrder {
  static constexpr std::string_view kName = "place order";
  OrderId order = 0;
  std::int64_t cents = 0;
  void describe(Describer& d) const {
    d.text("order", queue::name_of(order, d));
    d.number("cents", cents);
  }
  bool operator==(const PlaceOrder&) const = default;
};

/// What the page says to the customer.
enum class Page : std::uint8_t { nothing, accepted, confirmed, failed };
std::string_view name_of(Page page);

struct OrderReply {
  static constexpr std::string_view kName = "order page";
  OrderId order = 0;
  Page page = Page::nothing;
  void describe(Describer& d) const {
    d.text("order", queue::name_of(order, d));
    d.text("page", name_of(page), page == Page::failed ? Tone::bad : Tone::good);
  }
  bool operator==(const OrderReply&) const = default;
};

}  // namespace netsplit::payment
