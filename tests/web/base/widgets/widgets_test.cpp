#include "web/base/widgets/widgets.h"

#include <catch2/catch_test_macros.hpp>

namespace netsplit::widgets_test {

TEST_CASE("lines end between words, a number keeps its unit, and a word that is too long for a line ends anywhere") {
  ImGui::CreateContext();
  ImFontAtlas& fonts = *ImGui::GetIO().Fonts;
  ImFont* font = fonts.AddFontDefault();
  fonts.Build();
  // Its letters are all 7 pixels wide.
  const auto lines = [&](int letters, std::string_view text) {
    return wrapped_lines(font, 7.0f * static_cast<float>(letters) + 1, text);
  };
  using Lines = std::vector<std::string_view>;
  CHECK(lines(11, "kept before 5.539 s") == Lines{"kept before", "5.539 s"});
  CHECK(lines(14, "kept before 5.539 s") == Lines{"kept before", "5.539 s"});
  CHECK(lines(8, "up to 99 % of it") == Lines{"up to", "99 % of", "it"});
  CHECK(lines(8, "so, go on\nnow") == Lines{"so, go", "on", "now"});
  CHECK(lines(4, "123456.7") == Lines{"1234", "56.7"});
  ImGui::DestroyContext();
}

}  // namespace netsplit::widgets_test
