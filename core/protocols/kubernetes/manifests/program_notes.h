#pragma once
#include "core/protocols/kubernetes/manifests/manifest_field.h"

// What a pod's spec shows about the programs in its containers, which are not run: the Services that they name, and how the images
// of known_images.h fail. Reading a spec removes the values that show it, so it is first written down under kProgramNotes.
namespace netsplit::kubernetes {

inline constexpr std::string_view kProgramNotes = "netsplitNotes";
/// A workload with a container that is meant to end, after a time that no manifest tells, is declared as an object of this kind, with
/// `Job "load"` as its name.
inline constexpr std::string_view kEndsByItself = "ends by itself";

/// Less than an image uses by default, but enough for a container runtime to start a small program.
bool is_small_memory_limit(std::int64_t bytes);

/// REQUIRES: `spec` has not been read yet.
void write_program_notes(const ManifestField& spec);
/// Turns the notes into caveats, assumptions and used addresses.
void report_program_notes(const ManifestField& spec);

}  // namespace netsplit::kubernetes
