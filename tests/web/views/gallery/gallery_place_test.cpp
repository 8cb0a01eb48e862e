#include <catch2/catch_test_macros.hpp>

#include "tests/web/app/page.h"
#include "web/views/gallery/gallery.h"

namespace netsplit::gallery_place_test {
namespace {

struct OpenGallery {
  OpenGallery() {
    gallery.open([](const std::string&) { return std::string(); }, [](const std::string&, const std::string&) {});
    gallery.refresh();
  }
  Page page;
  Gallery gallery{page};
};

}  // namespace

TEST_CASE("another gallery goes on at the same path and with the same focus", "[gallery]") {
  OpenGallery first;
  first.gallery.follow_list("press.path.on_call");
  first.gallery.follow_list("point.course/retry_storm");
  OpenGallery second;
  REQUIRE(second.gallery.list() != first.gallery.list());
  second.gallery.go_to(first.gallery.place());
  CHECK(second.gallery.list() == first.gallery.list());
  CHECK(second.gallery.place() == first.gallery.place());
}

TEST_CASE("a query that is handed over is looked for in the text of the lessons", "[gallery]") {
  OpenGallery home;
  home.gallery.go_to(home.gallery.place() + "clock stretches");
  CHECK(home.gallery.list().starts_with(R"({"query":"clock stretches")"));
  CHECK(home.gallery.list().find("raft/stale_lease_read") != std::string::npos);
}

}  // namespace netsplit::gallery_place_test
