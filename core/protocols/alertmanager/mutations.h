#pragma once
#include <array>

#include "core/contracts/mutation.h"
#include "core/protocols/alertmanager/claims.h"

// Switches that break the code on purpose, in the order of their enum.
namespace netsplit::alertmanager {

inline constexpr std::array kServerMutations{
    MutationEntry{"skip_silences", "Sends alerts that match a silence.", kSilencesHold.name},
    MutationEntry{"skip_inhibition", "Sends alerts that another alert inhibits.", kInhibitionHolds.name},
    MutationEntry{"skip_group_wait", "Flushes a new group at once.", kNoEarlyPage.name},
    MutationEntry{"skip_notification_log", "Sends in each flush, without looking at what was sent before.",
                  kNoEarlyRepeat.name},
    MutationEntry{"log_before_delivery", "Logs a notification, and tells its peers, before it has arrived.",
                  kLoggedMeansDelivered.name},
};

}  // namespace netsplit::alertmanager
