#pragma once
#include <array>
#include <memory>
#include <string>

namespace netsplit::script {

/// The memory of one interpreter. Its blocks never move, so a copy of their bytes is a snapshot that can be put back.
class Arena {
  static constexpr std::size_t kChunks = 9;
  static constexpr std::size_t kSizeClasses = 104;
  struct State {
    std::array<std::size_t, kChunks> used{};
    std::array<void*, kSizeClasses> free{};  ///< Lists that are linked through their blocks.
  };

 public:
  static constexpr std::size_t kMostBytes = std::size_t{64} << 20;
  struct Image {
    State state;
    std::string bytes;
  };

  explicit Arena(std::size_t limit) : limit_(limit) {}

  /// Null if that would exceed the limit.
  void* allocate(std::size_t bytes);
  void release(void* block);
  static std::size_t size_of(const void* block);
  std::size_t limit() const { return limit_; }
  /// The size of an image.
  std::size_t bytes() const;

  Image save() const;
  /// REQUIRES: this arena made the image.
  void restore(const Image& image);

 private:
  std::size_t limit_;
  std::array<std::unique_ptr<char[]>, kChunks> chunks_;
  State state_;
};

}  // namespace netsplit::script
