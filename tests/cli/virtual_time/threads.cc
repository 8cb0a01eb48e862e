// A node for unique-ids whose workers race for requests, and sleep while they hold a lock.
#include <chrono>
#include <condition_variable>
#include <future>
#include <iostream>
#include <mutex>
#include <queue>
#include <random>
#include <string>
#include <thread>

namespace {

std::mutex mutex;
std::condition_variable arrived;
std::queue<std::string> requests;

std::string field(const std::string& line, const std::string& name) {
  const std::size_t start = line.find('"' + name + "\":") + name.size() + 3;
  return line.substr(start, line.find_first_of(",}", start) - start);
}

void work(int worker) {
  for (;;) {
    std::unique_lock lock(mutex);
    if (!arrived.wait_for(lock, std::chrono::seconds{1}, [] { return !requests.empty(); })) continue;
    const std::string line = requests.front();
    requests.pop();
    std::this_thread::sleep_for(std::chrono::milliseconds{5});
    const unsigned id = std::async(std::launch::async, [] { return std::random_device{}(); }).get();
    std::string type = field(line, "type");
    type.insert(type.size() - 1, "_ok");
    std::cout << R"({"src":)" << field(line, "dest") << R"(,"dest":)" << field(line, "src") << R"(,"body":{"type":)"
              << type << R"(,"in_reply_to":)" << field(line, "msg_id") << R"(,"id":[)" << worker << ',' << id << "]}}"
              << std::endl;
  }
}

}  // namespace

int main() {
  for (int worker = 0; worker < 3; ++worker) std::thread(work, worker).detach();
  for (std::string line; std::getline(std::cin, line);) {
    const std::lock_guard lock(mutex);
    requests.push(line);
    arrived.notify_all();
  }
}
