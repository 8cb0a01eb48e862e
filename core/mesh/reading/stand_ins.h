#pragma once
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "core/mesh/mesh.h"
#include "core/mesh/workloads.h"

// The value of a header that opens a preview is a secret under any name, so a scenario has a stand-in for it: "stand-in-1".
// Stand-ins are only numbered, since even a hash would give a short value away.
namespace netsplit::mesh {

struct Document;

struct StandIns {
  /// What the scenario's own nodes send and match. A link has that anyway, so a value in it stays, and they still fit the rules.
  std::string public_text;
  /// By the name of the header or parameter in lower case, and by the value.
  std::map<std::pair<std::string, std::string>, std::string> given;
  /// The names that had stand-ins already and got further ones. Nothing tells whether two of those stand for one value.
  std::set<std::string> uncompared;
};

bool is_stand_in(std::string_view text);
/// Whether the text has one anywhere.
bool mentions_stand_in(std::string_view text);

/// Replaces the exact values of headers, cookies and queries that rules match or set. A value stays if a prefix or a pattern would
/// tell it from its stand-in. Credentials are left to remove_secrets.
void put_stand_ins(std::vector<Document>& documents, StandIns& stand_ins);
/// As in documents.h, and tells which stand-ins it has given.
std::variant<std::vector<Datum>, ReadError> documents_to_keep(std::span<const std::string> files, StandIns& stand_ins);
/// Replaces those values of the request that have got stand-ins.
void put_stand_ins(HttpRequest& request, const StandIns& stand_ins);

}  // namespace netsplit::mesh
