#include "core/scenario/fields/posts.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <iterator>
#include <set>

#include "core/protocols/catalog.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

/// A post of the scenario, and who can hold it.
struct Known {
  ToldPost told;
  std::vector<NodeId> who;
};

std::vector<Known> posts_of_all(const Directory& directory) {
  std::vector<Known> known;
  std::set<std::string_view> seen;
  for (const NodeId id : directory.all()) {
    const std::string& role = directory.role(id);
    if (!seen.insert(role).second) continue;
    const std::vector<NodeId> nodes = directory.with_role(role);
    for (const ToldPost& told : posts_of_role(role)) {
      const auto same =
          std::find_if(known.begin(), known.end(), [&](const Known& k) { return k.told.name == told.name; });
      Known& post = same == known.end() ? known.emplace_back(Known{told, {}}) : *same;
      post.who.insert(post.who.end(), nodes.begin(), nodes.end());
    }
  }
  for (Known& k : known) std::sort(k.who.begin(), k.who.end());
  return known;
}

bool drop(std::string_view& text, std::string_view beginning) {
  if (!text.starts_with(beginning)) return false;
  text.remove_prefix(beginning.size());
  return true;
}

/// Reads the words before a post's name, which say which of its holders is meant.
Post::Pick read_pick(std::string_view& text) {
  if (drop(text, "every ") || drop(text, "each ") || drop(text, "all the ") || drop(text, "all "))
    return Post::Pick::all;
  for (const std::string_view article : {"the ", "an ", "a ", "any ", "some ", "one "})
    if (drop(text, article)) break;
  return drop(text, "random ") ? Post::Pick::drawn : Post::Pick::first;
}

/// "shard 3": the group "shard3" or "shard-3", or the third node of the role shard.server.
std::vector<NodeId> read_numbered(std::string_view text, const Directory& directory) {
  const std::size_t space = text.find(' ');
  std::size_t number = 0;
  if (space == text.npos) return {};
  const std::string_view digits = text.substr(space + 1);
  const auto parsed = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (parsed.ec != std::errc{} || parsed.ptr != digits.data() + digits.size()) return {};
  for (const std::string_view joint : {"", "-", "_"})
    if (auto found = directory.many(fmt::format("{}{}{}", text.substr(0, space), joint, digits)); found.problem.empty())
      return found.nodes;
  const std::vector<NodeId> alike = directory.with_role(fmt::format("{}.server", text.substr(0, space)));
  return number > 0 && number <= alike.size() ? std::vector{alike[number - 1]} : std::vector<NodeId>{};
}

/// "s1", "s2 and s3", "shard 3".
std::vector<NodeId> read_nodes(std::string_view text, const Directory& directory, std::string& problem) {
  std::vector<NodeId> all;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(", "), text.find(" and "));
    const std::string_view one = text.substr(0, end);
    Directory::Answer answer = directory.many(one);
    if (!answer.problem.empty()) answer.nodes = read_numbered(one, directory);
    if (answer.nodes.empty()) problem = answer.problem;
    all.insert(all.end(), answer.nodes.begin(), answer.nodes.end());
    text.remove_prefix(end == text.npos ? text.size() : end + (text[end] == ',' ? 2 : 5));
  }
  std::sort(all.begin(), all.end());
  return all;
}

/// Applies the words after "of" or "among", which select one of several posts or restrict the nodes. Returns the problem, if
/// any.
std::string narrow(Post& post, const ToldPost& told, std::string_view which, const Directory& directory) {
  if (!told.of.empty()) {
    drop(which, "key ");
    post.of = which;
    return which.empty()
               ? fmt::format("found no word of which {0}, expected \"the {0} of\" and {1}", told.name, told.of)
               : std::string();
  }
  if (which.empty()) return {};
  std::string problem;
  const std::vector<NodeId> named = read_nodes(which, directory, problem);
  if (!problem.empty()) return problem;
  std::vector<NodeId> left;
  std::set_intersection(post.among.begin(), post.among.end(), named.begin(), named.end(), std::back_inserter(left));
  if (left.empty())
    return fmt::format("found {}, expected some who can be {}, such as {}", in_quotes(which), told.name,
                       directory.name(post.among.front()));
  post.among = std::move(left);
  return {};
}

std::string said(const ToldPost& told) {
  return fmt::format("the {}{}{}", told.name, told.of.empty() ? "" : " of ", told.of);
}

std::string unknown(std::string_view text, const std::vector<Known>& known) {
  if (known.empty())
    return fmt::format("found {}, expected a node's name: no role in this scenario has a post to aim at",
                       in_quotes(text));
  std::vector<std::string> names;
  for (const Known& k : known) names.push_back(said(k.told));
  const std::vector<std::string_view> candidates(names.begin(), names.end());
  return fmt::format("found {}, expected a node, or whoever is {}{}", in_quotes(text), fmt::join(names, ", "),
                     did_you_mean(text, candidates));
}

}  // namespace

std::vector<ToldPost> posts_of_role(std::string_view role) {
  const RoleEntry* entry = find_role(role);
  return entry ? posts_of(entry->draft()->build()) : std::vector<ToldPost>{};
}

PostAnswer read_post(std::string_view text, const Directory& directory) {
  const std::vector<Known> known = posts_of_all(directory);
  std::string_view rest = text;
  PostAnswer answer;
  Post& post = answer.post;
  std::string holder;
  for (const std::string_view who : {"whoever ", "who "}) {
    if (!drop(rest, who)) continue;
    if (drop(rest, "holds ") || drop(rest, "has ") || drop(rest, "owns ")) {
      holder = fmt::format("{} of {}", text.find("owns ") == text.npos ? "holder" : "owner", rest);
      rest = holder;
    } else {
      drop(rest, "is ");
    }
  }
  post.pick = read_pick(rest);
  const Known* best = nullptr;
  for (const Known& k : known)
    if (rest.starts_with(k.told.name) && (!best || k.told.name.size() > best->told.name.size())) best = &k;
  if (!best) return {{}, unknown(text, known)};
  std::string_view behind = rest.substr(best->told.name.size());
  if (drop(behind, "s")) post.pick = Post::Pick::all;  // "the followers"
  post.words = text.substr(0, text.size() - (best->told.of.empty() ? behind.size() : 0));
  const bool more = drop(behind, " of ") || drop(behind, " among ") || drop(behind, " in ");
  if (!more && !behind.empty()) return {{}, unknown(text, known)};
  post.name = best->told.name;
  post.among = best->who;
  answer.problem = narrow(post, best->told, behind, directory);
  if (post.words == post.name) post.words = "the " + post.name;
  return answer;
}

std::string post_text(const Post& post, const Directory& directory) {
  for (const Known& k : posts_of_all(directory)) {
    if (k.told.name != post.name || k.who == post.among) continue;
    std::vector<std::string> names;
    for (const NodeId id : post.among) names.push_back(directory.name(id));
    return fmt::format("{} among {}", post.words, fmt::join(names, ", "));
  }
  return post.words;
}

}  // namespace netsplit
