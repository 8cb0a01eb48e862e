#pragma once
#include <cstddef>
#include <optional>
#include <string_view>

#include "core/text/input_error.h"
#include "core/traces/json_stream.h"
#include "core/traces/spans.h"

// Reads Jaeger's JSON, OTLP JSON and Zipkin v2, in UTF-8. web/manual/check/traces.md lists the dialects.
namespace netsplit::traces {

/// Adds the spans of a file to the set. What cannot be read is counted there, and the only error is a file without any span.
/// Reading stops as soon as the set has more than `most` spans.
std::optional<InputError> read_spans(const TextSource& source, std::string_view file, SpanSet& set,
                                     std::size_t most = kNone - 1);
std::optional<InputError> read_spans(std::string_view text, std::string_view file, SpanSet& set,
                                     std::size_t most = kNone - 1);

/// Whether there is a span near the beginning of the text.
bool looks_like_traces(std::string_view text);

}  // namespace netsplit::traces
