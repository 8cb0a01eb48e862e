#include "web/model/request.h"

namespace netsplit {

Request::Request() = default;
NETSPLIT_DEFINE_COPIES(Request);

}  // namespace netsplit
