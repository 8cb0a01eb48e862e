#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/text/input_error.h"

namespace netsplit::drill {

/// What a team has decided to live with. web/manual/check/ci.md has the file's format.
struct AcceptedRisks {
  struct Risk {
    std::string id;  ///< of a finding; a last `*` stands for any ending
    std::optional<Duration> up_to;
    std::string because;
    bool names(std::string_view finding) const {
      return id.ends_with('*') ? finding.starts_with(std::string_view(id).substr(0, id.size() - 1)) : finding == id;
    }
  };
  Duration tolerated{};  ///< a disruption that ends within this time is no finding
  std::vector<Risk> risks;
};

Expected<AcceptedRisks> read_accepted_risks(std::string_view text);

}  // namespace netsplit::drill
