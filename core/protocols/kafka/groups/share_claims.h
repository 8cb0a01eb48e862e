#pragma once
#include "core/base/label.h"

// What a share group promises. That a record is processed only once is not among it.
namespace netsplit::kafka {

inline constexpr Label kOneHolder{
    "One Holder For Each Record", "Two consumers held one record",
    told_as("A leader lends no record to a member of a share group while it has a valid lock on it for another.")};
inline constexpr Label kNoRecordPassedOver{
    "No Record Passed Over", "A share group passed over a record",
    told_as("A share group goes past a record only when that is accepted, rejected, delivered too often, or expired.")};

}  // namespace netsplit::kafka
