#pragma once
#include <memory>
#include <string>

#include "core/search/challenge/judge.h"

namespace netsplit {

/// What the app remembers between frames while a system is designed.
struct Designing {
  std::unique_ptr<Scenario> rules;          ///< Of the challenge that was open last.
  std::string mistake;                      ///< In those rules, with its place; empty if there is none.
  std::unique_ptr<challenge::Judge> judge;  ///< Only where there is no worker.
  std::string followed;                     ///< The text that Drawing::level is about.
  std::string confirmed;                    ///< The text whose limit the worker was last asked for.
};

}  // namespace netsplit
