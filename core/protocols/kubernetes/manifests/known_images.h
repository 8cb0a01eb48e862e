#pragma once
#include <cstdint>
#include <span>
#include <string_view>

// What is known about well-known container images, whichever registry serves them.
namespace netsplit::kubernetes {

struct KnownImage {
  enum class Kind : std::uint8_t {
    shell,   ///< It has no server, and ends at once unless it is given a command.
    server,  ///< Its pods share nothing.
    cache,   ///< Each pod has its own data, which it may lose.
    store,   ///< Each pod has its own data, unless the pods are set up to replicate it.
  };
  std::string_view names;  ///< Ends of repository paths, with spaces between them: "postgres", "mssql/server".
  Kind kind = Kind::server;
  std::int64_t port = 0;  ///< Its default port; 0 if it has none that is typical of it.
  std::string_view source;
  /// Docker's official image of this name names no numeric user other than root, and a server listens on `port` as it comes.
  bool has_official_defaults = false;
  std::string_view passwords = {};  ///< The official image needs a variable that begins with one of these.

  bool keeps_data() const { return kind == Kind::cache || kind == Kind::store; }
};

std::span<const KnownImage> known_images();
/// The program that the image is a build of, whoever built it. Null if it is not known.
const KnownImage* known_image(std::string_view image);
/// The same, but null unless it is Docker's official image and its defaults are known. Other builds have other defaults.
const KnownImage* official_image(std::string_view image);

/// The image's name without its tag or digest.
std::string_view repository_of(std::string_view image);

}  // namespace netsplit::kubernetes
