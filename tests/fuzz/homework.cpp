#include "core/homework/homework.h"

#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "core/search/grading/grader.h"
#include "core/text/packing.h"

namespace {

using namespace netsplit;

template <class T>
const T* accepted(const Expected<T>& read) {
  const auto* error = std::get_if<InputError>(&read);
  if (error && (error->message.empty() || error->line().find('\n') != std::string::npos)) std::abort();
  return std::get_if<T>(&read);
}

void check_link(std::string_view text) {
  const auto read = homework::read_link(text);
  const auto* assignment = accepted(read);
  if (assignment && std::get<homework::Assignment>(homework::read_link(link_to(*assignment))) != *assignment)
    std::abort();
}

void check_result(std::string_view text) {
  constexpr int kMostSlices = 50;
  const auto read = homework::read_result(text);
  const auto* result = accepted(read);
  if (!result) return;
  if (std::get<homework::Result>(homework::read_result(result_text(*result))) != *result) std::abort();
  homework::Grader grader({{"file", read}}, std::nullopt);
  for (int i = 0; i < kMostSlices && !grader.advance(200); ++i) {}
  if (!grader.done()) return;
  const homework::Grades& grades = grader.grades();
  if (grades.students.at(0).marks.size() != grades.tasks.size() || grades.csv().empty()) std::abort();
}

}  // namespace

// The input is tried as a result, as a zip file, as a link, and as the JSON inside a link.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  check_result(text);
  for (const homework::HandedIn& file : homework::read_handed_in("file", std::string(text))) accepted(file.result);
  if (homework::is_link(text)) check_link(text);
  if (size < 20'000) check_link("#hw1." + base64url_encode(deflate_text(text)));
  return 0;
}
