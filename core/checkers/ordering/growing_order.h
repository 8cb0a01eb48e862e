#pragma once
#include <cstdint>
#include <span>
#include <vector>

namespace netsplit::checkers {

/// Nodes in an order that every edge between them follows. It is kept while edges are added: only nodes between the two
/// ends of one that runs against the order change places (Pearce and Kelly, "A dynamic topological sort algorithm for
/// directed acyclic graphs", JEA 2007). What was added last can be taken back.
class GrowingOrder {
 public:
  struct Edge {
    std::uint32_t from;
    std::uint32_t to;
    std::uint32_t label;  ///< whatever the caller wants to know it by
    std::uint32_t next_out;
    std::uint32_t next_in;
  };

  /// The nodes in the order in which they stand at first.
  explicit GrowingOrder(std::span<const std::uint32_t> order);

  std::size_t size() const { return place_.size(); }
  std::uint32_t place(std::uint32_t node) const { return place_[node]; }
  std::size_t edges() const { return edges_.size(); }
  std::size_t bytes() const { return edges_.capacity() * sizeof(Edge) + place_.size() * kBytesPerNode; }
  std::uint64_t steps() const { return steps_; }  ///< edges looked at so far

  /// False when the edge would close a cycle: then it is not added, and path() leads from `to` to `from`.
  bool add(std::uint32_t from, std::uint32_t to, std::uint32_t label);
  /// Whether edges lead from one to the other; if so, path() has them.
  bool reaches(std::uint32_t from, std::uint32_t to);
  std::span<const Edge> path() const { return path_; }
  /// Takes back all but so many edges. The order stays: fewer edges agree with it, too.
  void shrink(std::size_t edges);

 private:
  static constexpr std::size_t kBytesPerNode = 32;

  void mark(std::uint32_t node, std::uint32_t by);
  void forget_marks();
  void reorder(std::uint32_t from, std::uint32_t first_place);

  std::vector<std::uint32_t> place_;  ///< by node
  std::vector<std::uint32_t> out_;    ///< by node: its latest edge, the others are behind it
  std::vector<std::uint32_t> in_;
  std::vector<Edge> edges_;
  std::vector<std::uint32_t> by_;  ///< by node: the edge that the walk under way came along
  std::vector<std::uint32_t> ahead_, behind_, places_;
  std::vector<Edge> path_;
  std::uint64_t steps_ = 0;
};

}  // namespace netsplit::checkers
