#include "web/model/gallery/samples.h"

#include "web/base/words.h"

namespace netsplit {
namespace {

constexpr SampleKind kSampleKinds[] = {
    {"manifests", later("Manifests"), later("A Deployment: is there room for its pods after a node fails?")},
    // tidy: allow family, because a button has to say whose settings these are
    {"settings", later("Kafka settings"), later("Three copies and acks=all: can a power cut lose a record?")},
    {"traces", later("Traces"), later("Traces of a checkout: which service makes it slow?")},
    {"rules", later("Alert rules"), later("Two rules: would they page you in an outage, and how late?")},
    {"policies", later("AWS policies"), later("An AWS organization: may its administrator delete a bucket?")},
    {"history", later("History"), later("A Jepsen history of reads and writes: is it linearizable?")},
};

}  // namespace

std::span<const SampleKind> sample_kinds() { return kSampleKinds; }

const SampleKind* find_sample_kind(std::string_view kind) {
  for (const SampleKind& sample : kSampleKinds)
    if (sample.kind == kind) return &sample;
  return nullptr;
}

}  // namespace netsplit
