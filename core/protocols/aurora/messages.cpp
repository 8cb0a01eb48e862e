#include "core/protocols/aurora/messages.h"

namespace netsplit::aurora {

void describe_records(Describer& d, const Records& records) {
  d.number("records", as_number(records.size()));
  d.number("last LSN", records.empty() ? 0 : as_number(records.back().lsn));
}

void SegmentState::describe(Describer& d) const {
  d.number("volume epoch", promised->epoch);
  d.number("SCL", as_number(extent.scl));
}

void Boxcar::describe(Describer& d) const {
  d.number("volume epoch", volume->epoch);
  describe_records(d, records);
  d.number("VDL", as_number(vdl));
}

void Stream::describe(Describer& d) const {
  describe_records(d, records);
  d.number("VDL", as_number(vdl));
}

}  // namespace netsplit::aurora
