#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/kubernetes/objects/frozen.h"
#include "core/protocols/kubernetes/objects/resources.h"
#include "core/protocols/parts/service/service.h"

// How a container behaves. Manifests don't say that, so the scenario gives it for each image name.
namespace netsplit::kubernetes {

struct Image {
  enum class OnTerm : std::uint8_t { exit, drain, ignore };
  enum class KeepsData : std::uint8_t { as_its_program, yes, no };
  /// An HTTP probe of this path does all the steps of a request. Any other asks only whether the process answers.
  struct DeepPath {
    std::string path;
    void options(Options& o);
    bool operator==(const DeepPath&) const = default;
  };
  std::string name;  ///< "web:v2", or "web" for all its tags, or "*" for all other images
  bool exists = true;
  Duration pull = 2s;
  std::int64_t size_mb = 100;
  Distribution start = Distribution::constant(1s);  ///< The time until it listens.
  std::int64_t start_millicores = 0;                ///< The CPU that it uses until then.
  OnTerm on_term = OnTerm::drain;
  Duration runs_for{};  ///< 0 means for ever, but 2 s as an init container or in a pod that is not always restarted.
  Ratio fails;          ///< The share of runs that end with an error.
  Duration hangs_after{};
  std::int64_t idle_millicores = 0;
  std::int64_t memory_mi = 20;
  std::int64_t memory_ki_per_request = 0;  ///< For each request in progress or waiting.
  std::int64_t leak_ki_per_second = 0;
  std::vector<DeepPath> deep_probes;
  bool serves_dns = false;
  Duration lists_every{};  ///< How often it lists all pods and nodes from the API server.
  service::ServiceConfig service;
  std::string program;  ///< See manifests/known_images.h. Empty: its name tells.
  KeepsData keeps_data = KeepsData::as_its_program;
  /// How long a start takes with only `millicores` of CPU, if it takes `unthrottled` with enough. REQUIRES: millicores > 0.
  Duration throttled_start(Duration unthrottled, std::int64_t millicores) const;
  void options(Options& o);
  bool operator==(const Image&) const = default;
};
using Images = Frozen<std::vector<Image>>;

/// The entry that matches the image best, or the default image. A name may leave out registry and path.
const Image& image_named(const Images& images, std::string_view image);

}  // namespace netsplit::kubernetes
