#pragma once
#include "core/protocols/importer.h"
#include "core/scenario/scenario.h"

namespace netsplit {

/// The changes of an import as the command line gives them to the loader.
inline LoadOptions changes_of(const Imported& imported) {
  LoadOptions options;
  for (const Imported::Change& change : imported.changes) options.settings.push_back({change.path, change.json});
  return options;
}

}  // namespace netsplit
