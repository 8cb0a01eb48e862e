#pragma once
#include <memory>
#include <string>

#include "core/search/challenge/judge.h"
#include "web/base/platform.h"
#include "web/model/draw/drawing.h"

namespace netsplit {

class Notebook;

/// What the app remembers between frames while a system is designed.
struct Designing {
  std::unique_ptr<Scenario> rules;          ///< Of the challenge that was open last.
  std::string mistake;                      ///< In those rules, with its place; empty if there is none.
  std::unique_ptr<challenge::Judge> judge;  ///< Only where there is no worker.
  std::string followed;                     ///< The text that Drawing::level is about.
  std::string confirmed;                    ///< The text whose limit the worker was last asked for.

  /// A design carries the rules with it, but the original's prices and users count where it is at hand.
  void find_rules(const Scenario& design, const Notebook& notebook);
  /// For a design that is about to change: no verdict on it may stay or arrive.
  void forget_test(Platform& platform, Drawing::Level& level);
};

}  // namespace netsplit
