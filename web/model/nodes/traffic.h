#pragma once
#include "web/model/nodes/answers.h"
#include "web/model/nodes/piles.h"

namespace netsplit {

/// What becomes of requests, at the moment shown.
struct Traffic {
  Piles piles;
  AnswerRings answers;
  void follow(const Timeline& timeline, const RunIndex::Edition& edition = {}) {
    piles.follow(timeline.world());
    answers.follow(timeline, edition);
  }
};

}  // namespace netsplit
