#pragma once
#include "core/protocols/own_program.h"

// The members of this family's ProgramRunner.
namespace netsplit::own_code {

void install(WorldSpec& spec, const OwnProgram* program, Time drawn_until, Time until);
void check_recording_version(std::string_view packed, const std::string& path);
bool has_reported_logs(const World& world);
std::span<const script::Variable> variables_of(const Role& role);
script::Members members_of(const Role& role, std::span<const std::uint32_t> path, std::uint32_t first,
                           std::uint32_t end);

}  // namespace netsplit::own_code
