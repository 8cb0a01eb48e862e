#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/fields/directory.h"
#include "core/sim/post.h"

// Posts as people write them where a command names nodes: "the leader", "a random follower", "whoever holds the lock",
// "the owner of user/7", "every follower", "the leader among s1..s3".
namespace netsplit {

/// The posts that a role with this name can hold; empty for an unknown role.
std::vector<ToldPost> posts_of_role(std::string_view role);

/// A post that nodes of this scenario can hold, or what is wrong with the text.
struct PostAnswer {
  Post post;
  std::string problem;  ///< empty when all is well
};
PostAnswer read_post(std::string_view text, const Directory& directory);

/// A text that read_post turns back into this post, in any scenario with the same node names.
std::string post_text(const Post& post, const Directory& directory);

}  // namespace netsplit
