#pragma once
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/mesh/workloads.h"
#include "core/text/datum.h"

// The value of a header that opens a preview is a secret under any name, so a scenario has a stand-in for it. Rules match a stand-in
// and its value alike. So the user's own clients, and files that are imported later, still fit.
namespace netsplit::mesh {

struct Document;

/// "stand-in-" and 20 bits of a hash, which are too few to give the value back.
std::string stand_in_for(std::string_view value);
bool is_stand_in(std::string_view text);
/// Whether the text has one anywhere.
bool mentions_stand_in(std::string_view text);
/// Whether one of the two is the stand-in for the other.
bool stands_in(std::string_view a, std::string_view b);

/// Replaces the exact values of headers, cookies and queries that rules match or set. A value stays if a prefix or a pattern would
/// tell it from its stand-in. Credentials are left to remove_secrets.
void put_stand_ins(std::vector<Document>& documents);
/// Replaces those values of the request for which these objects have stand-ins.
void put_stand_ins(HttpRequest& request, const Datum& objects);

}  // namespace netsplit::mesh
