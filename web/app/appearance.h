#pragma once
#include <optional>

#include "web/app/session.h"

namespace netsplit {

/// The theme, the size of text, and presenting: the stage and the lesson fill the screen, in type that can be read from the back of a room.
class Appearance final : public Feature {
 public:
  explicit Appearance(Session& session);

  bool handle(const Request& asked) override;
  /// Call once a frame, after drawing.
  void fit_text_to_screen();

  struct State {
    bool dark = true;
    int text_percent = 100;
    std::optional<int> own_text_size;
  };
  State state() const { return {session_.theme.dark, session_.theme.text_percent, own_text_size_}; }
  void restore(const State& state);

 private:
  void set_text_size(int percent);
  void toggle_presenting();

  Session& session_;
  std::optional<int> own_text_size_;  ///< the reader's, while presenting sets another
};

}  // namespace netsplit
