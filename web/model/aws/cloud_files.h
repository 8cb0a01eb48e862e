#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/aws/cloud/cloud.h"
#include "core/aws/file_kind.h"
#include "core/aws/network/load.h"

// Users' own policies, accounts and networks. They are never put into a scenario, so no link has them.
namespace netsplit::aws_view {

struct File {
  std::string name;
  std::string text;  ///< As decode_text returns it.
  aws::PolicyUse use = aws::PolicyUse::detect;
};

struct CloudFiles {
  std::vector<File> files;
  std::shared_ptr<const aws::Cloud> cloud;  ///< Null without files.
};

/// The path of an error begins with the file's name.
Expected<CloudFiles> read_files(std::vector<File> files, const aws::network::Parameters& parameters = {});
/// A file replaces an earlier one of its name, and pasted texts are numbered. New files that contradict the earlier ones replace them all.
Expected<CloudFiles> add_files(const CloudFiles& earlier, std::vector<File> added);

/// A small organization and its network.
std::vector<File> sample_files();

}  // namespace netsplit::aws_view
