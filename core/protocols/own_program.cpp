#include "core/protocols/own_program.h"

#include "core/protocols/family.h"
#include "core/protocols/own_variables.h"

namespace netsplit {

const ProgramRunner* program_runner() {
  for (const Family* family : families())
    if (family->program_runner) return family->program_runner;
  return nullptr;
}

void install_program(WorldSpec& spec, const OwnProgram* program, Time drawn_until, Time until) {
  if (const ProgramRunner* runner = program_runner()) runner->install_program(spec, program, drawn_until, until);
}

void refuse_newer_recording(std::string_view packed, const std::string& path) {
  program_runner()->refuse_newer_recording(packed, path);
}

bool reports_logs(const World& world) {
  const ProgramRunner* runner = program_runner();
  return runner && runner->reports_logs(world);
}

std::span<const script::Variable> script_variables(const Role& role) {
  const ProgramRunner* runner = program_runner();
  return runner ? runner->script_variables(role) : std::span<const script::Variable>();
}

script::Members script_members(const Role& role, std::span<const std::uint32_t> path, std::uint32_t first,
                               std::uint32_t end) {
  return program_runner()->script_members(role, path, first, end);
}

}  // namespace netsplit
