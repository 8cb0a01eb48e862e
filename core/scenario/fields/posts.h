#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/fields/directory.h"
#include "core/sim/post.h"

// Posts as people write them where a command names nodes: "the leader", "a random follower", "whoever holds the lock",
// "the owner of user/7", "every follower", "the leader among s1..s3".
namespace netsplit {

/// The posts that a role of this name can hold; none for a role that there isn't.
std::vector<ToldPost> posts_of_role(std::string_view role);

/// A post that nodes of this scenario can hold, or what is wrong with the text.
struct PostAnswer {
  Post post;
  std::string problem;  ///< empty when all is well
};
PostAnswer read_post(std::string_view text, const Directory& directory);

/// A text that is read as this post wherever the nodes are called the same.
std::string post_text(const Post& post, const Directory& directory);

}  // namespace netsplit
