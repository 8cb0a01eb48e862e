#pragma once
#include "core/aws/iam/policy_document.h"
#include "core/aws/network/templates.h"

// Policy documents in CloudFormation templates, of which any part may be unknown.
namespace netsplit::aws {

/// True for an empty doubt. Otherwise unknown, with the sentence as a clause.
Truth unless_in_doubt(const std::string& doubt);

struct PossibleEntry {
  const network::Node* value = nullptr;
  Truth exists;
};
/// The entries of a list, with those of both branches of an unknown condition. Any other value is a list of itself.
std::vector<PossibleEntry> possible_entries(const network::Node& list, const Truth& exists = true);
/// The values at any of these paths, through lists and unknown conditions. The path "." gives the properties themselves.
std::vector<PossibleEntry> entries_at(const network::Declared& d, std::string_view paths);
/// Whether its deployed text has a placeholder.
bool is_unresolved(const network::Node& value);

/// Appends statements that may allow or deny anything.
void add_unknown_statements(const Truth& why, std::uint32_t line, std::uint32_t& last_id, Policy& policy);
/// Appends the document's statements. One that AWS would refuse becomes unknown, so that it stops no other question.
void add_template_statements(const network::Node& document, Principals principals, const Truth& exists,
                             std::uint32_t& last_id, Policy& policy);

/// The document that an AWS::Lambda::Permission with these properties stands for.
network::Node document_of_permission(const network::Node& properties);
/// A resource's policy that allows these actions to one principal. `kind` is "AWS" or "Service".
network::Node document_allowing(std::string kind, std::string principal, std::string action, std::uint32_t line);

}  // namespace netsplit::aws
