#include "core/cli/output_file.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include "core/cli/project.h"

namespace netsplit::cli {
namespace {

namespace fs = std::filesystem;

InputError cannot_write(std::string_view reason) {
  return {"", fmt::format("this file cannot be written: {}", reason)};
}
InputError last_write_error() { return cannot_write(std::strerror(errno)); }

/// Standard output counts even if the shell has sent it to a file, which the report is written to as well.
bool is_stream(const std::string& path) {
  std::error_code unknown;
  return path == "/dev/stdout" || path == "/dev/stderr" || fs::is_other(path, unknown);
}

/// Also follows a link whose target does not exist yet.
fs::path link_target(fs::path path) {
  constexpr int kMostLinks = 40;
  std::error_code unknown;
  for (int links = 0; links < kMostLinks && fs::is_symlink(path, unknown); ++links)
    path = path.parent_path() / fs::read_symlink(path, unknown);
  return path;
}

/// A new hidden file in a folder. It is removed again unless it was moved into place.
class TemporaryFile {
 public:
  explicit TemporaryFile(const fs::path& folder) {
    for (int attempt = 0; !file && (attempt == 0 || errno == EEXIST); ++attempt) {
      path_ = folder / fmt::format(".netsplit-{}-{}.tmp", getpid(), attempt);
      file.reset(std::fopen(path_.c_str(), "w+bx"));
    }
  }
  TemporaryFile(const TemporaryFile&) = delete;
  TemporaryFile& operator=(const TemporaryFile&) = delete;
  ~TemporaryFile() {
    if (file) std::remove(path_.c_str());
  }

  void copy_permissions(const fs::path& from) const {
    std::error_code error;
    if (const fs::file_status old = fs::status(from, error); !error) fs::permissions(path_, old.permissions(), error);
  }
  Expected<File> move_to(const fs::path& target) {
    // A full disk may show only when the data is synced.
    if (std::fflush(file.get()) != 0 || fsync(fileno(file.get())) != 0 ||
        std::rename(path_.c_str(), target.c_str()) != 0)
      return last_write_error();
    return std::move(file);
  }

  File file{nullptr, &std::fclose};

 private:
  fs::path path_;
};

/// A stranger's repository may hold a link under the name that an output usually has.
std::optional<InputError> refusal_to_follow(const std::string& path) {
  if (!leaves_own_project(path, link_target(path).string())) return std::nullopt;
  return InputError{"", "it leads out of the project, so it is not written; remove the link, or name its real path"};
}

std::optional<InputError> refusal_to_replace(const std::string& path, const OutputKind& kind) {
  constexpr std::size_t kStartBytes = 8192;
  if (std::error_code unknown; !fs::exists(path, unknown)) return std::nullopt;
  if (is_folder(path)) return cannot_write("it is a folder");
  if (was_read(path)) return InputError{"", "this file is an input, so it is left as it is; name another file"};
  if (!kind.recognises) return InputError{"", "this file cannot be created: it must be new; name another file"};
  if (access(path.c_str(), R_OK | W_OK) != 0) return last_write_error();
  // The dot keeps a file that is named "-" from standing for standard input.
  const std::optional<std::string> start = peek_any_file((fs::path(".") / path).string(), kStartBytes);
  if (start && kind.recognises(path, *start)) return std::nullopt;
  return InputError{
      "", fmt::format("found a file of another kind, which is left as it is; expected a new file or {}", kind.name)};
}

}  // namespace

std::optional<InputError> check_output(const std::string& path, const OutputKind& kind) {
  if (is_stream(path)) return std::nullopt;
  if (auto refusal = refusal_to_follow(path)) return refusal;
  if (auto refusal = refusal_to_replace(path, kind)) return refusal;
  if (const TemporaryFile probe(link_target(path).parent_path()); !probe.file) return last_write_error();
  return std::nullopt;
}

Expected<File> write_output(const std::string& path, const OutputKind& kind,
                            const std::function<bool(std::FILE*)>& fill) {
  if (is_stream(path)) {
    File stream(std::fopen(path.c_str(), "ab"), &std::fclose);
    if (!stream || !fill(stream.get()) || std::fflush(stream.get()) != 0) return last_write_error();
    return stream;
  }
  if (auto refusal = refusal_to_follow(path)) return *std::move(refusal);
  const fs::path target = link_target(path);
  TemporaryFile temporary(target.parent_path());
  if (!temporary.file) return last_write_error();
  temporary.copy_permissions(target);
  if (!fill(temporary.file.get())) return last_write_error();
  // Last, since a file may have appeared in the meantime.
  if (auto refusal = refusal_to_replace(path, kind)) return *std::move(refusal);
  return temporary.move_to(target);
}

std::optional<InputError> write_output(const std::string& path, const OutputKind& kind, std::string_view bytes) {
  const auto written = write_output(
      path, kind, [&](std::FILE* file) { return std::fwrite(bytes.data(), 1, bytes.size(), file) == bytes.size(); });
  if (const auto* error = std::get_if<InputError>(&written)) return *error;
  return std::nullopt;
}

Expected<File> open_journal(const std::string& path) {
  if (is_stream(path)) return cannot_write("it must be a regular file, which can be read again");
  if (auto refusal = refusal_to_follow(path)) return *std::move(refusal);
  if (auto refusal = refusal_to_replace(path, kKnownFile)) return *std::move(refusal);
  const int descriptor = ::open(path.c_str(), O_RDWR | O_CREAT, 0666);
  File file(descriptor < 0 ? nullptr : fdopen(descriptor, "r+b"), &std::fclose);
  if (!file) return last_write_error();
  return file;
}

File create_log(const std::string& path) { return {std::fopen(path.c_str(), "wbxe"), &std::fclose}; }

}  // namespace netsplit::cli
