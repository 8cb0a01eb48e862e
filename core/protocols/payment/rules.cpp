#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/payment/claims.h"
#include "core/protocols/payment/shop.h"

namespace netsplit::payment {
namespace {

void suspect_dual_write(NodeId id, const Shop& shop, advice::Suspects& suspects) {
  if (shop.config.design == Design::dual_write)
    suspects.push_back({.node = id,
                        .claims = {std::string(kNoPaidOrderWithoutMail.name)},
                        .what = {"{} charges the customer and sends the email in two steps, and nothing retries the "
                                 "second (design: dual_write)",
                                 called(id)}});
}

void suspect_missing_keys(NodeId id, const Shop& shop, advice::Suspects& suspects) {
  if (shop.config.idempotency_keys) return;
  suspects.push_back(
      {.node = id,
       .claims = {std::string(kNoOrderPaidTwice.name)},
       .what = {"{} could not tell that it was the same order, because the requests of {} have no idempotency keys",
                called(shop.config.provider), called(id)}});
}

constexpr advice::Rule kRules[] = {
    {"outbox", "an outbox", "the email is sent a little later", advice::Fix("payment.shop", "design=outbox"),
     &advice::at_each<suspect_dual_write>},
    {"idempotency-keys", "idempotency keys", "the receiver has to store them",
     advice::Fix("payment.shop", "idempotency_keys=true"), &advice::at_each<suspect_missing_keys>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::payment
