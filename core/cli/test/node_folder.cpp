#include "core/cli/test/node_folder.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <system_error>
#include <utility>

#include "core/cli/files.h"
#include "core/cli/output_file.h"

namespace netsplit::cli {
namespace {

namespace fs = std::filesystem;

[[noreturn]] void throw_file_error(const fs::path& path, int error = errno) {
  throw fs::filesystem_error("", path, {error, std::generic_category()});
}

/// 0 if the file is gone.
std::uint64_t inode_of(const fs::path& path) {
  struct stat status {};
  return lstat(path.c_str(), &status) == 0 ? status.st_ino : 0;
}

std::string content_of(const fs::path& path) {
  constexpr std::size_t kLargestFile = std::size_t{256} << 20;
  std::optional<std::string> content = peek_any_file(path.string(), kLargestFile);
  if (!content || content->size() > kLargestFile) throw_file_error(path, content ? EFBIG : errno);
  return *std::move(content);
}

}  // namespace

NodeFolder::NodeFolder(const std::vector<fs::path>& linked) {
  std::string name = fs::absolute(fs::temp_directory_path() / "netsplit-XXXXXX").string();
  if (!mkdtemp(name.data())) throw_file_error(name);
  root_ = name;
  fs::create_directory(path());
  for (const fs::path& target : linked) fs::create_symlink(target, path() / target.filename());
}

NodeFolder::~NodeFolder() {
  std::error_code ignored;
  fs::remove_all(root_, ignored);
}

std::multimap<std::uint64_t, fs::path> NodeFolder::files() const {
  std::multimap<std::uint64_t, fs::path> found;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(path()))
    if (fs::is_regular_file(entry.symlink_status())) found.emplace(inode_of(entry.path()), entry.path());
  return found;
}

bool NodeFolder::begin_sync(std::uint64_t inode, Time now, Time ends) {
  const auto existing = files();
  finish_syncs(now, existing);
  for (const auto& [number, file] : existing) {
    const bool is_name_only = inode != kAllFiles && inode != number;
    if (is_name_only && (durable_.contains(number) || inode_of(file.parent_path()) != inode)) continue;
    if (!fs::exists(pin_of(number))) fs::create_hard_link(file, pin_of(number));
    pending_.push_back({number, ends, is_name_only ? "" : content_of(file), is_name_only});
  }
  if (inode == kAllFiles || existing.contains(inode) || inode == inode_of(path())) return true;
  const fs::recursive_directory_iterator all(path());
  return std::any_of(fs::begin(all), fs::end(all), [&](const auto& entry) { return inode_of(entry.path()) == inode; });
}

/// Syncs finish in order. One that is done makes the earlier ones of its file pointless.
void NodeFolder::finish_syncs(Time now, const std::multimap<std::uint64_t, fs::path>& existing) {
  std::vector<PendingSync> unfinished;
  for (PendingSync& sync : std::exchange(pending_, {})) {
    if (sync.ends > now && existing.contains(sync.inode)) {
      unfinished.push_back(std::move(sync));
    } else if (sync.is_name_only) {
      durable_.try_emplace(sync.inode);
    } else {
      std::erase_if(unfinished, [&](const PendingSync& earlier) { return earlier.inode == sync.inode; });
      durable_[sync.inode] = std::move(sync.content);
    }
  }
  pending_ = std::move(unfinished);
  std::erase_if(durable_,
                [&](const auto& file) { return !existing.contains(file.first) && fs::remove(pin_of(file.first)); });
}

std::vector<std::string> NodeFolder::lose_unsynced(Time now) {
  const auto existing = files();
  finish_syncs(now, existing);
  for (const PendingSync& sync : std::exchange(pending_, {}))
    if (!durable_.contains(sync.inode)) fs::remove(pin_of(sync.inode));
  std::vector<std::string> names;
  for (const auto& [inode, file] : existing) {
    const auto durable = durable_.find(inode);
    if (durable == durable_.end()) {
      fs::remove(file);
    } else if (content_of(file) == durable->second) {
      continue;
    } else {
      // It becomes a new file, so that a hard link to a file elsewhere changes nothing there.
      if (write_output(file.string(), kKnownFile, durable->second)) throw_file_error(file, EIO);
      fs::create_hard_link(file, pin_of(inode_of(file)));
      durable_[inode_of(file)] = durable->second;
    }
    names.push_back(file.lexically_relative(path()).string());
  }
  std::sort(names.begin(), names.end());
  return names;
}

void NodeFolder::wipe() {
  for (const auto& [inode, file] : files()) fs::remove(file);
}

bool NodeFolder::is_disk_full() const {
  constexpr std::uintmax_t kLeastRoom = 1 << 20;
  std::error_code unknown;
  return fs::space(root_, unknown).available < kLeastRoom;
}

void NodeFolder::copy_to(const fs::path& target) const {
  std::error_code ignored;
  for (fs::recursive_directory_iterator entry(path(), ignored); entry != fs::end(entry); entry.increment(ignored)) {
    if (!fs::is_regular_file(entry->symlink_status(ignored))) continue;
    const fs::path copy = target / entry->path().lexically_relative(path());
    fs::create_directories(copy.parent_path(), ignored);
    fs::copy_file(entry->path(), copy, ignored);
  }
}

}  // namespace netsplit::cli
