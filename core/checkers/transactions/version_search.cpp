#include "core/checkers/transactions/version_search.h"

#include <algorithm>
#include <functional>
#include <map>
#include <queue>
#include <utility>

#include "core/checkers/ordering/order_choice.h"

namespace netsplit::checkers {
namespace {

using Kind = Dependency::Kind;
using Literal = OrderChoice::Literal;
constexpr std::uint32_t kNobody = 0xffffffff;
/// So many versions that come between a read and what it saw are asked about at a time, and so many questions in all.
constexpr std::size_t kBetween = 8;
constexpr std::size_t kQuestions = 1 << 18;

/// What is certain, as edges between transactions, or between their beginnings (2t) and ends (2t + 1).
struct FixedEdges {
  std::vector<std::uint32_t> first;    ///< by node: of its targets
  std::vector<std::uint32_t> targets;  ///< some more than once

  FixedEdges(const OrderProblem& problem, bool snapshots) : first(problem.certain.size() * (snapshots ? 2 : 1) + 1) {
    const auto each = [&](const auto& visit) {
      for (const Dependency& d : problem.dependencies) {
        if ((only(d.kind) & problem.kinds) == 0) continue;
        const std::uint32_t anti = d.kind == Kind::rw ? 1 : 0;
        snapshots ? visit(2 * d.from + 1 - anti, 2 * d.to + anti) : visit(d.from, d.to);
      }
      for (std::uint32_t t = 0; snapshots && t < problem.certain.size(); ++t) visit(2 * t, 2 * t + 1);
    };
    each([&](std::uint32_t from, std::uint32_t) { ++first[from + 1]; });
    for (std::size_t node = 1; node < first.size(); ++node) first[node] += first[node - 1];
    targets.resize(first.back());
    std::vector<std::uint32_t> next(first.begin(), first.end() - 1);
    each([&](std::uint32_t from, std::uint32_t to) { targets[next[from]++] = to; });
  }

  std::uint32_t nodes() const { return static_cast<std::uint32_t>(first.size() - 1); }
  std::span<const std::uint32_t> from(std::uint32_t node) const {
    return std::span(targets).subspan(first[node], first[node + 1] - first[node]);
  }
};

class VersionSearch {
 public:
  VersionSearch(const OrderProblem& problem, Budget budget)
      : problem_(problem), fixed_(problem, snapshots()), order_(first_order()), choice_(order_, budget) {}

  OrderFound run() {
    OrderFound found;
    do {
      const bool saw_all_keys = look(found);
      found.answer = !questions_.empty() ? settle() : saw_all_keys ? Answer::holds : Answer::unknown;
    } while (found.answer == Answer::holds && !std::exchange(questions_, {}).empty());
    found.steps = choice_.steps();
    if (found.answer != Answer::broken) return found;
    for (const std::uint32_t node : choice_.core()) found.core.push_back(snapshots() ? node / 2 : node);
    std::sort(found.core.begin(), found.core.end());
    found.core.erase(std::unique(found.core.begin(), found.core.end()), found.core.end());
    return found;
  }

 private:
  /// One of the literals must be true, say these nodes.
  struct Question {
    std::vector<Literal> any;
    std::vector<std::uint32_t> about;
  };
  struct Source {
    std::uint32_t transaction;
    Literal chosen;  ///< kNobody: there is no other
  };

  bool snapshots() const { return problem_.isolation == Isolation::snapshot_isolation; }
  std::uint32_t begin(std::uint32_t t) const { return snapshots() ? 2 * t : t; }
  std::uint32_t end(std::uint32_t t) const { return snapshots() ? 2 * t + 1 : t; }
  std::uint32_t begun(std::uint32_t t) const { return order_.place(begin(t)); }
  std::uint32_t ended(std::uint32_t t) const { return order_.place(end(t)); }

  Moment hint(std::uint32_t node) const {
    const std::uint32_t t = snapshots() ? node / 2 : node;
    if (snapshots()) return node % 2 == 0 ? problem_.began[t] : problem_.ended[t];
    return problem_.began[t] / 2 + problem_.ended[t] / 2;
  }

  /// By time, as far as the fixed edges let it.
  std::vector<std::uint32_t> first_order() const {
    std::vector<std::uint32_t> waits_for(fixed_.nodes());
    for (const std::uint32_t to : fixed_.targets) ++waits_for[to];
    using Next = std::pair<Moment, std::uint32_t>;
    std::priority_queue<Next, std::vector<Next>, std::greater<>> ready;
    for (std::uint32_t node = 0; node < fixed_.nodes(); ++node)
      if (waits_for[node] == 0) ready.emplace(hint(node), node);
    std::vector<std::uint32_t> order;
    order.reserve(fixed_.nodes());
    while (!ready.empty()) {
      const std::uint32_t node = ready.top().second;
      ready.pop();
      order.push_back(node);
      for (const std::uint32_t to : fixed_.from(node))
        if (--waits_for[to] == 0) ready.emplace(hint(to), to);
    }
    return order;
  }

  /// Asks wherever the order as it stands is none. False if a limit stopped it before the last key.
  bool look(OrderFound& found) {
    found.open = 0;
    found.keys.clear();
    for (const OpenKey& key : problem_.keys) {
      const std::size_t before = questions_.size();
      if (before > kQuestions || choice_.used_up()) {
        if (found.keys.empty()) found.keys.push_back(key.name);
        found.open = std::max<decltype(found.open)>(found.open, 1);
        return false;
      }
      if (problem_.isolation == Isolation::read_committed) {
        look_for_sources(key);
      } else {
        line_up(key);
        for (const VersionRead& read : key.reads) look_at(key, read);
      }
      if (questions_.size() == before) continue;
      found.open += questions_.size() - before;
      found.keys.push_back(key.name);
    }
    return true;
  }

  /// The order by time often explains all reads: then nobody needs to know its edges.
  void add_fixed() {
    std::vector<std::uint32_t> latest(fixed_.nodes(), kNobody);  // by node: who came before it
    for (std::uint32_t node = 0; node < fixed_.nodes(); ++node)
      for (const std::uint32_t to : fixed_.from(node))
        if (std::exchange(latest[to], node) != node) order_.add(node, to, OrderChoice::kFixed);
  }

  Answer settle() {
    if (order_.edges() == 0) add_fixed();
    for (const Question& question : questions_) {
      if (choice_.used_up()) return Answer::unknown;
      choice_.require(question.any, question.about);
    }
    return choice_.search();
  }

  void ask(std::vector<Literal> any, std::vector<std::uint32_t> about) {
    questions_.push_back({std::move(any), std::move(about)});
  }

  /// The literal that it did.
  Literal happening(std::uint32_t t) {
    auto known = happened_.find(t);
    if (known == happened_.end()) known = happened_.emplace(t, choice_.choice(false)).first;
    return known->second;
  }
  bool happened(std::uint32_t t) const {
    if (problem_.certain[t]) return true;
    const auto known = happened_.find(t);
    return known != happened_.end() && choice_.is_so(known->second);
  }
  void unless_happened(std::uint32_t t, std::vector<Literal>& any) {
    if (!problem_.certain[t]) any.push_back(OrderChoice::opposite(happening(t)));
  }

  /// Puts the versions in the order of the ends of their writers. On snapshots these must not overlap.
  void line_up(const OpenKey& key) {
    versions_.clear();
    for (const VersionWriter& w : key.writers)
      if (happened(w.transaction)) versions_.push_back(w);
    std::sort(versions_.begin(), versions_.end(), [&](const VersionWriter& a, const VersionWriter& b) {
      return ended(a.transaction) < ended(b.transaction);
    });
    for (std::size_t i = 1; snapshots() && i < versions_.size(); ++i) {
      const std::uint32_t a = versions_[i - 1].transaction;
      const std::uint32_t b = versions_[i].transaction;
      if (ended(a) < begun(b)) continue;
      std::vector<Literal> any{choice_.before(end(a), begin(b)), choice_.before(end(b), begin(a))};
      unless_happened(a, any);
      unless_happened(b, any);
      ask(std::move(any), {end(a), end(b)});
    }
  }

  /// The first version whose writer ended at this place or later.
  std::size_t first_from(std::uint32_t place) const {
    const auto found = std::partition_point(versions_.begin(), versions_.end(),
                                            [&](const VersionWriter& w) { return ended(w.transaction) < place; });
    return static_cast<std::size_t>(found - versions_.begin());
  }

  /// A read must see the last version before it.
  void look_at(const OpenKey& key, const VersionRead& read) {
    const std::uint32_t reader = begin(read.transaction);
    const std::size_t next = first_from(order_.place(reader));
    if ((next == 0 ? kNothing : versions_[next - 1].value) == read.value) return;
    const Source source = source_of(key, read);
    std::size_t between = 0;
    if (source.transaction != kNobody) {
      const std::uint32_t place = ended(source.transaction);
      if (place > order_.place(reader)) {
        std::vector<Literal> any{choice_.before(end(source.transaction), reader)};
        if (source.chosen != kNobody) any.push_back(OrderChoice::opposite(source.chosen));
        return ask(std::move(any), {end(source.transaction), reader});
      }
      between = first_from(place + 1);
    }
    for (const std::size_t last = std::min(next, between + kBetween); between < last; ++between) {
      const std::uint32_t other = versions_[between].transaction;
      std::vector<Literal> any{choice_.before(reader, end(other))};
      std::vector<std::uint32_t> about{reader, end(other)};
      if (source.transaction != kNobody) {
        any.push_back(choice_.before(end(other), end(source.transaction)));
        about.push_back(end(source.transaction));
      }
      if (source.chosen != kNobody) any.push_back(OrderChoice::opposite(source.chosen));
      unless_happened(other, any);
      ask(std::move(any), std::move(about));
    }
  }

  /// Whom a read saw. Where several wrote what it saw one is chosen; where nobody did it saw nothing.
  Source source_of(const OpenKey& key, const VersionRead& read) {
    std::vector<Source>& sources = sources_[&read];
    if (sources.empty()) {
      for (const VersionWriter& w : writers_of(key, read.value))
        if (w.transaction != read.transaction) sources.push_back({w.transaction, kNobody});
      if (read.value == kNothing) sources.push_back({kNobody, kNobody});
      if (sources.size() > 1) return choose_source(read, sources);
    }
    if (sources.size() == 1) return sources[0];
    const auto chosen =
        std::find_if(sources.begin(), sources.end(), [&](const Source& s) { return choice_.is_so(s.chosen); });
    return chosen == sources.end() ? sources[0] : *chosen;
  }

  /// The last one before the read is the likely one.
  Source choose_source(const VersionRead& read, std::vector<Source>& sources) {
    const std::uint32_t reader = begin(read.transaction);
    const auto rank = [&](const Source& s) {
      const std::uint32_t place = s.transaction == kNobody ? 0 : ended(s.transaction) + 1;
      return place > order_.place(reader) ? std::pair{0u, 0xffffffff - place} : std::pair{1u, place};
    };
    std::size_t likely = 0;
    for (std::size_t i = 1; i < sources.size(); ++i)
      if (rank(sources[i]) > rank(sources[likely])) likely = i;
    std::vector<Literal> any;
    std::vector<std::uint32_t> about{reader};
    for (std::size_t i = 0; i < sources.size(); ++i) {
      Source& s = sources[i];
      any.push_back(s.chosen = choice_.choice(i == likely));
      if (s.transaction == kNobody) continue;
      about.push_back(end(s.transaction));
      const Literal otherwise = OrderChoice::opposite(s.chosen);
      ask({otherwise, choice_.before(end(s.transaction), reader)}, {reader, end(s.transaction)});
      if (!problem_.certain[s.transaction]) ask({otherwise, happening(s.transaction)}, {end(s.transaction)});
    }
    ask(std::move(any), std::move(about));
    return sources[likely];
  }

  /// A read must come after somebody who wrote what it saw.
  void look_for_sources(const OpenKey& key) {
    for (const VersionRead& read : key.reads) {
      if (read.value == kNothing) continue;
      std::vector<Literal> any;
      std::vector<std::uint32_t> about{read.transaction};
      const auto writers = writers_of(key, read.value);
      const bool seen = std::any_of(writers.begin(), writers.end(), [&](const VersionWriter& w) {
        return w.transaction != read.transaction && ended(w.transaction) < begun(read.transaction);
      });
      if (seen) continue;
      for (const VersionWriter& w : writers) {
        if (w.transaction == read.transaction) continue;
        any.push_back(choice_.before(w.transaction, read.transaction));
        about.push_back(w.transaction);
      }
      ask(std::move(any), std::move(about));
    }
  }

  const OrderProblem& problem_;
  const FixedEdges fixed_;
  GrowingOrder order_;
  OrderChoice choice_;
  std::vector<VersionWriter> versions_;  ///< of the key looked at
  std::map<std::uint32_t, Literal> happened_;
  std::map<const VersionRead*, std::vector<Source>> sources_;
  std::vector<Question> questions_;
};

}  // namespace

std::span<const VersionWriter> writers_of(const OpenKey& key, Atom value) {
  const auto [first, last] =
      std::equal_range(key.writers.begin(), key.writers.end(), VersionWriter{0, value},
                       [](const VersionWriter& a, const VersionWriter& b) { return a.value < b.value; });
  return std::span(key.writers)
      .subspan(static_cast<std::size_t>(first - key.writers.begin()), static_cast<std::size_t>(last - first));
}

OrderFound find_order(const OrderProblem& problem, Budget budget) { return VersionSearch(problem, budget).run(); }

}  // namespace netsplit::checkers
