#pragma once

// The fields in which a role's description counts its calls to one dependency. The page shows them on the line between two parts.
namespace netsplit::call_counters {

/// Said once for each server that may be called, and only to a Describer that takes `fields_only`.
inline constexpr char kCallee[] = "callee";
inline constexpr char kBegun[] = "calls";
inline constexpr char kOk[] = "ok";
inline constexpr char kFailed[] = "failed";

}  // namespace netsplit::call_counters
