#include "core/cli/program.h"

namespace netsplit::cli {

int exit_status(search::Status status) {
  return status == search::Status::violated  ? kClaimViolated
         : status == search::Status::unknown ? kUndecided
                                             : kClaimsHold;
}

}  // namespace netsplit::cli
