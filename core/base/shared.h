#pragma once
#include <cstddef>

#include "core/base/cow.h"
#include "core/base/hash.h"

namespace netsplit {

/// A part of a state that is copied far more often than changed, as what goes into each disk image is. It compares and hashes as
/// the value does. Not safe across threads.
template <class T>
class Shared {
 public:
  const T& operator*() const { return value_.empty() ? kDefault : *value_; }
  const T* operator->() const { return &**this; }
  /// The value to change. Valid until this is copied.
  T& write() {
    if (value_.empty()) value_ = Cow<T>(T{});
    return value_.write();
  }
  bool operator==(const Shared& o) const { return value_.shares_with(o.value_) || **this == *o; }
  void hash_into(Hasher& h) const { netsplit::hash_into(h, **this); }
  /// What a copy keeps alive once the original has changed.
  std::size_t footprint() const { return sizeof(*this) + footprint_of(**this); }

 private:
  static inline const T kDefault{};
  Cow<T> value_;
};

}  // namespace netsplit
