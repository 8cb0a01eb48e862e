// Entry point of the programs of Catch2 tests: tests name files relative to the root of the checkout, so it goes there first.
#include <unistd.h>
#include <catch2/catch_session.hpp>
#include <catch2/catch_test_case_info.hpp>
#include <catch2/reporters/catch_reporter_event_listener.hpp>
#include <catch2/reporters/catch_reporter_registrars.hpp>
#include <cstdio>
#include <ctime>

namespace {

/// Names the slow tests. It takes processor time, since other tests run beside them.
class SlowTestListener final : public Catch::EventListenerBase {
 public:
  using EventListenerBase::EventListenerBase;
  void testCaseStarting(const Catch::TestCaseInfo&) override { began_ = std::clock(); }
  void testCaseEnded(const Catch::TestCaseStats& stats) override {
    constexpr double kSlow = 0.5;
    if (const double seconds = static_cast<double>(std::clock() - began_) / CLOCKS_PER_SEC; seconds >= kSlow)
      std::printf("%.1f processor s: %s: %s\n", seconds, stats.testInfo->lineInfo.file, stats.testInfo->name.c_str());
  }

 private:
  std::clock_t began_ = 0;
};

}  // namespace

CATCH_REGISTER_LISTENER(SlowTestListener)

int main(int argc, char** argv) {
  if (chdir(NETSPLIT_CHECKOUT) != 0) {
    std::perror("tests: cannot enter " NETSPLIT_CHECKOUT);
    return 2;
  }
  return Catch::Session().run(argc, argv);
}
