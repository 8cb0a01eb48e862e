#include "core/protocols/parts/advice/rule.h"

namespace netsplit::two_phase {
namespace {

constexpr advice::Rule kRules[] = {
    {"resend-decision", "a coordinator that repeats its decision", "more messages",
     advice::Fix("two_phase.coordinator", "resend=500ms")},
    {"ask-for-decision", "participants that ask for the decision again", "more messages",
     advice::Fix("two_phase.participant", "resend=500ms")},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::two_phase
