#include "core/base/shared.h"

#include <catch2/catch_test_macros.hpp>
#include <vector>

#include "core/base/derived.h"

namespace netsplit::shared_test {

TEST_CASE("a shared value compares and hashes as the value, and a change leaves its copies alone") {
  using Numbers = std::vector<int>;
  Shared<Numbers> numbers;
  CHECK(hash_of(numbers) == hash_of(Numbers{}));
  numbers.write();
  CHECK(numbers == Shared<Numbers>{});
  numbers.write() = {1, 2};
  const Shared<Numbers> copy = numbers;
  CHECK(&*copy == &*numbers);
  numbers.write().push_back(3);
  CHECK(*copy == Numbers{1, 2});
  CHECK_FALSE(copy == numbers);
  CHECK(hash_of(numbers) == hash_of(Numbers{1, 2, 3}));
}

TEST_CASE("a derived field changes neither a hash nor a comparison") {
  struct Without {
    int a = 1;
  };
  struct With {
    int a = 1;
    Derived<int> helps;
    bool operator==(const With&) const = default;
  };
  CHECK(hash_of(With{1, {7}}) == hash_of(Without{}));
  CHECK(With{1, {7}} == With{1, {8}});
}

}  // namespace netsplit::shared_test
