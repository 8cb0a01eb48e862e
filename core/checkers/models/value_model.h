#pragma once
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/checkers/models/model.h"

namespace netsplit::checkers {

/// A model whose states are values: `apply` changes one, or says that it refuses the call. States get numbers as they come.
template <class T>
class ValueModel : public Model {
 public:
  State begin(const Atoms& atoms, std::span<const Call> calls, Use) final {
    atoms_ = &atoms;
    numbers_.clear();
    values_.clear();
    bytes_ = 0;
    prepare(calls);
    return number(T{});
  }
  State step(State state, const Call& call) final {
    T value = *values_[state];
    return apply(value, call) ? number(value) : kRefused;
  }
  std::uint64_t effect(const Call& call) override {
    return (std::uint64_t{call.value} << 32 | call.expected) * kVerbs + static_cast<std::uint64_t>(call.verb);
  }
  std::string describe(State state) const final { return in_words(*values_[state]); }
  std::size_t bytes() const final { return bytes_; }

 protected:
  /// Looks at all calls before the first.
  virtual void prepare(std::span<const Call> /*calls*/) {}
  virtual bool apply(T& value, const Call& call) const = 0;
  virtual std::string in_words(const T& value) const = 0;
  /// What a value takes beside itself.
  virtual std::size_t bytes_of(const T& /*value*/) const { return 0; }
  const Atoms& atoms() const { return *atoms_; }
  std::string_view text(Atom atom) const { return atoms_->text(atom); }

 private:
  State number(const T& value) {
    const auto [place, is_new] = numbers_.try_emplace(value, static_cast<State>(values_.size()));
    if (is_new) {
      values_.push_back(&place->first);
      bytes_ += kBytesOfAnEntry + sizeof(T) + bytes_of(value);
    }
    return place->second;
  }
  /// What a map and an allocation add.
  static constexpr std::size_t kBytesOfAnEntry = 80;

  const Atoms* atoms_ = nullptr;
  std::map<T, State> numbers_;
  std::vector<const T*> values_;
  std::size_t bytes_ = 0;
};

}  // namespace netsplit::checkers
