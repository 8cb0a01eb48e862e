#pragma once
#include <string>
#include <vector>

#include "core/cli/options.h"

// `netsplit mesh route` and `netsplit mesh analyze`.
namespace netsplit::cli {

/// As typed.
struct MeshRequest {
  std::vector<std::string> paths;
  std::string product;
  std::vector<std::string> assumptions;
  std::string format;
  std::string host;
  std::string path = "/";
  std::string method = "GET";
  std::vector<std::string> headers;
  std::int64_t port = 0;
  std::string from;
  std::string gateway;
  std::string backend_delay;
  int backend_status = 0;
  std::int64_t backend_failures = -1;
};

void describe_mesh(CLI::App& app, MeshRequest& request);
int mesh_route(const MeshRequest& request);
int mesh_analyze(const MeshRequest& request);

}  // namespace netsplit::cli
