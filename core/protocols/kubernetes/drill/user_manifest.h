#pragma once
#include <optional>
#include <span>
#include <string>

#include "core/protocols/drill.h"
#include "core/protocols/kubernetes/remedies/patch.h"

namespace netsplit::kubernetes::drills {

/// An object as the user wrote it, in one of the user's files.
struct UserManifest {
  std::string file;
  std::size_t first_line = 1;  ///< of `text` in that file
  std::string text;            ///< its document, or its entry in a List
  std::string prefix;          ///< its pointer within `text`, if that has more than the object
  remedies::Manifest manifest;

  /// The last one that defines the object, as that is the one which counts.
  static std::optional<UserManifest> find(std::span<const UserFile> files, const Ref& object);

  /// In the file: of this field, or else of the nearest one on the way to it.
  std::size_t line_of(std::string_view pointer) const;
  /// Adds the edits for a patch. Adds none, and returns false, if the text cannot be changed without losing something.
  bool add_edits(const remedies::ManifestPatch& patch, std::vector<FileEdit>& edits) const;
};

/// Whether a PersistentVolume of the files is a folder on a node.
bool has_host_path_volume(std::span<const UserFile> files);

/// A clause about the first object that two files define differently; empty if there is none.
std::string conflict_among(std::span<const UserFile> files);

}  // namespace netsplit::kubernetes::drills
