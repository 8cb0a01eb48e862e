#pragma once
#include <string>
#include <vector>

#include "web/model/figure/figure_offers.h"
#include "web/views/common/panel.h"

namespace netsplit {

/// Makes a figure of the open run: the reader writes a caption, and chooses controls and numbers.
class FigureSheet {
 public:
  /// Earlier choices stay if this run has them too.
  void open(const Scenario& scenario, const World& world);
  void draw(const PanelContext& context, bool& open);

 private:
  struct Choice {
    std::vector<FigureOffer> offers;
    std::vector<FigureOffer> chosen;
    std::string query;

    void offer(std::vector<FigureOffer> all);
    void draw(const PanelContext& context, const std::string& id, std::size_t most, const char* hint);
  };

  std::string caption_;
  Choice controls_;
  Choice numbers_;
};

}  // namespace netsplit
