#include "tests/web/app/desk.h"
#include "web/base/text/fallback_glyphs.h"
#include "web/base/text/scripts.h"

namespace netsplit::text_test {
namespace {

/// A platform that draws each cluster as a square.
struct Squares : Desk {
  std::vector<std::string> painted;
  Squares() {
    fallback_glyphs() = FallbackGlyphs([this](std::string_view cluster, float, bool) {
      painted.emplace_back(cluster);
      return GlyphBitmap{40, 40, 0, -30, 40, std::vector<unsigned char>(1600, 255)};
    });
    app->set_scale(2);
    ImGui::GetIO().Fonts->Build();
  }
  ~Squares() { fallback_glyphs() = FallbackGlyphs(); }

  ImFont* font() const { return app->theme().fonts.regular14; }
  /// Makes room in the atlas, as the next frames would.
  void settle(std::string_view text) {
    for (text_width(font(), text); app->set_scale(2); text_width(font(), text)) ImGui::GetIO().Fonts->Build();
  }
  std::string lines(std::string_view text, float letters) {
    settle(text);
    std::string all;
    for (const std::string_view line : wrapped_lines(font(), 40 * font()->Scale * letters, text))
      all.append(line) += '|';
    return all;
  }
};

}  // namespace

TEST_CASE("each script has its own line breaks", "[text]") {
  Squares desk;
  CHECK(desk.lines("三台服务器选出", 3) == "三台服|务器选|出|");
  CHECK(desk.lines("领导者。它", 3) == "领导|者。它|");
  CHECK(desk.lines("これ「は」", 3) == "これ|「は」|");
  CHECK(desk.lines("서버 리더를", 4) == "서버|리더를|");
  CHECK(desk.lines("Три сервера", 8) == "Три|сервера|");
  CHECK(desk.lines("Три", 0) == "Т|р|и|");
}

TEST_CASE("a cluster is painted once and in one piece", "[text]") {
  Squares desk;
  desk.settle("ä яя e\u0302\u0301 😀 नमस्ते");
  CHECK(desk.painted == std::vector<std::string>{"я", "e\u0302\u0301", "😀", "नमस्ते"});
  CHECK_FALSE(fallback_glyphs().has_drawn_right_to_left());
}

TEST_CASE("right-to-left words change places, and the reader is told of the text view", "[text]") {
  Squares desk;
  const auto prepared = [&](const char* text) { return std::string(fallback_glyphs().prepared(desk.font(), text)); };
  desk.settle("שלום עולם");
  CHECK(prepared("a שלום עולם b") == "a " + prepared("עולם") + ' ' + prepared("שלום") + " b");
  desk.app->open_first();
  desk.rest();
  CHECK(desk.state("notice").find("text view") != std::string::npos);
}

TEST_CASE("the atlas grows to a limit, and bytes that are not UTF-8 end nothing", "[text]") {
  Squares desk;
  std::string text = "\xff\xe4\xb8";
  for (int i = 0; i < 4096; ++i) text += {'\xe5', static_cast<char>(0x80 + i / 64), static_cast<char>(0x80 + i % 64)};
  CHECK(desk.lines(text, 20).size() > text.size());
  CHECK(desk.font()->FindGlyphNoFallback(0x5000 + 2000));
  CHECK_FALSE(desk.font()->FindGlyphNoFallback(0x5000 + 4000));
  CHECK(end_of_cluster("\xf0", 0) == 1);
}

}  // namespace netsplit::text_test
