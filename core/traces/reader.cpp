#include "core/traces/reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/base/label.h"
#include "core/text/credentials.h"
#include "core/traces/attributes.h"

namespace netsplit::traces {
namespace {

constexpr int kDeepestWrapper = 12;  ///< Spans lie deeper in no format.

using Id = Numbering::Key;

int digit_in(std::string_view alphabet, char c) {
  const std::size_t at = alphabet.find(c);
  return at == std::string_view::npos ? -1 : static_cast<int>(at);
}

int hex_digit(char c) {
  if (c >= '0' && c <= '9') return c - '0';
  c = lower_case(c);
  return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

/// Hexadecimal, or base64 as in the JSON of Protocol Buffers. Any other text stands for itself. Zero means no id.
Id id_of(std::string_view text) {
  if (text.starts_with("0x") && !text.ends_with('=')) text.remove_prefix(2);
  constexpr std::string_view kBase64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  const bool is_base64 = (text.size() == 12 || text.size() == 24) && text.ends_with('=');
  int bits_left = text.size() == 12 && is_base64 ? 64 : 128;
  Id id;
  for (const char c : text) {
    if (is_base64 && bits_left == 0) break;
    const int digit = is_base64 ? digit_in(kBase64, c) : hex_digit(c);
    if (digit < 0 || bits_left == 0) return {0, fnv1a(text)};
    const int width = is_base64 ? 6 : 4;
    const int bits = std::min(width, bits_left);
    id = {id.first << bits | id.second >> (64 - bits),
          id.second << bits | static_cast<std::uint64_t>(digit >> (width - bits))};
    bits_left -= bits;
  }
  return id;
}

std::uint64_t span_id_of(std::string_view text) {
  const Id id = id_of(text);
  return id.second ^ id.first * 0x9e3779b97f4a7c15u;
}

/// A decimal number times 10^`exponent`, in nanoseconds. Tools such as jq write large numbers as 1.7e+15.
std::optional<Duration> time_of(std::string_view text, int exponent) {
  constexpr std::int64_t kMostBeforeDigit = kLatestStart.count() / 10;
  std::int64_t value = 0;
  bool in_fraction = false;
  std::size_t at = 0;
  for (; at < text.size() && at < 40 && lower_case(text[at]) != 'e'; ++at) {
    if (text[at] == '.' && !std::exchange(in_fraction, true)) continue;
    if (text[at] < '0' || text[at] > '9') return std::nullopt;
    const bool fits = value < kMostBeforeDigit;
    if (fits) value = value * 10 + (text[at] - '0');
    exponent += !fits - in_fraction;
  }
  if (at == 0 || text.size() > at + 4) return std::nullopt;
  int power = 0;
  for (const char c : text.substr(at))
    if (c >= '0' && c <= '9') power = power * 10 + (c - '0');
  exponent += text.find('-', at) == std::string_view::npos ? power : -power;
  for (; exponent < 0; ++exponent) value /= 10;
  for (; exponent > 0; --exponent) {
    if (value >= kMostBeforeDigit) return std::nullopt;
    value *= 10;
  }
  return Duration{value};
}

/// The three formats have no field in common that means two things, so one reader takes all of them, and any mix of them.
class SpanReader {
 public:
  SpanReader(const TextSource& source, SpanSet& set, std::size_t most) : json_(source), set_(set), most_(most) {}

  std::optional<InputError> read(std::string_view file) {
    const std::size_t first = set_.spans.size();
    const std::uint32_t without_id = set_.without_id;
    std::uint64_t damaged_line = 0;
    const char opening = json_.next_document() ? json_.peek() : ' ';
    while (json_.next_document()) {
      const std::size_t before = set_.spans.size() + set_.without_id;
      const bool is_container = json_.peek() == '{' || json_.peek() == '[';
      if (is_container) read_value(0);
      if (set_.spans.size() > most_) break;
      if (is_container && !json_.failed()) {
        set_.other_documents += set_.spans.size() + set_.without_id == before;
        continue;
      }
      if (damaged_line == 0) damaged_line = json_.line();
      if (set_.damaged++ == 0) set_.first_damage = fmt::format("{}, line {}", file, damaged_line);
      json_.recover();
    }
    for (std::size_t i = first; i < set_.spans.size(); ++i) {
      Span& span = set_.spans[i];
      if (span.service != 0 && span.service != kNone) continue;
      if (span.service == kNone) span.host = 0;
      span.service = set_.names.number("unknown");
      ++set_.without_service;
    }
    if (set_.spans.size() > first) return std::nullopt;
    return no_spans(opening, damaged_line, set_.without_id > without_id);
  }

 private:
  /// The fields of an object that may be a span, or hold spans.
  struct Object {
    SpanDraft draft;
    Id trace;
    std::optional<Time> start;
    std::optional<Time> end;
    std::optional<Duration> duration;
    std::uint8_t format = 0;
    bool holds_spans = false;
    bool has_annotations_v1 = false;
    Id parent_trace;
    std::optional<std::uint32_t> process;  ///< Jaeger: a number in `process_ids_`.
    SpanDraft resource;
    std::size_t first_process = 0;  ///< In `processes_`.
  };
  struct Process {
    std::uint32_t id = 0;
    std::uint32_t service = 0;
    std::uint32_t host = 0;
  };

  static InputError no_spans(char opening, std::uint64_t damaged_line, bool lack_ids) {
    const bool is_json = opening == '{' || opening == '[';
    const char* found = "JSON without spans";
    const char* fix = "check that the query found something, and that it returned whole traces";
    if (opening == ' ') {
      found = "no text";
    } else if (opening == '\x1f') {
      found = "a compressed file";
      fix = "unpack it with gunzip";
    } else if (!is_json) {
      found = "no JSON";
      fix = "export the traces as JSON";
    } else if (damaged_line != 0) {
      found = "JSON that is damaged or cut off before its first span ends";
      fix = "export the traces again";
    } else if (lack_ids) {
      found = "only spans that lack an id of their own or of their trace, as in the result of a search";
      fix = "fetch each trace by its id";
    }
    return {is_json && damaged_line != 0 ? fmt::format("line {}", damaged_line) : "",
            fmt::format("found {}, expected traces in Jaeger's JSON, OTLP JSON or Zipkin v2; {}", found, fix)};
  }

  void read_value(int depth) {
    const char c = json_.peek();
    if (depth > kDeepestWrapper || (c != '{' && c != '[')) return json_.skip();
    json_.enter(c);
    if (c == '{') return read_object(depth);
    while (json_.next_item()) read_value(depth + 1);
  }

  void read_object(int depth) {
    const std::size_t first = set_.spans.size();
    Object object;
    object.first_process = processes_.size();
    for (std::uint64_t key = 0; json_.next_field(key);) read_field(key, object, depth);
    if (object.holds_spans)
      name_services(object, first);
    else if (!json_.failed() && object.format != 0)
      add_span(object);
    processes_.resize(object.first_process);
  }

  void read_field(std::uint64_t key, Object& object, int depth) {
    SpanDraft& draft = object.draft;
    switch (key) {
      case field_key("data"):
      case field_key("result"):
      case field_key("trace"):
      case field_key("traces"):
      case field_key("batches"):
      case field_key("resourceSpans"):
      case field_key("scopeSpans"):
      case field_key("instrumentationLibrarySpans"):
      case field_key("spans"): object.holds_spans = true; return read_value(depth + 1);
      case field_key("resource"):
      case field_key("process"):
      case field_key("localEndpoint"): return read_process(object.resource);
      case field_key("processes"): return read_processes();
      case field_key("processID"): object.process = process_ids_.number(field_key(json_.scalar())); return;

      case field_key("traceId"): object.trace = id_of(json_.scalar()); return;
      case field_key("id"):
        if (draft.span.id != 0) return json_.skip();
        [[fallthrough]];
      case field_key("spanId"):
        draft.span.id = span_id_of(json_.scalar());
        if (object.format == 0) object.format = key == field_key("id") ? SpanSet::zipkin : SpanSet::otlp;
        return;
      case field_key("parentId"):
      case field_key("parentSpanId"):
        if (const std::uint64_t parent = span_id_of(json_.scalar()); parent != 0) draft.span.parent_id = parent;
        return;
      case field_key("refs"):
      case field_key("references"): return read_references(object);
      case field_key("shared"): draft.span.shared = json_.scalar() == "true"; return;

      case field_key("operationName"): object.format = SpanSet::jaeger; [[fallthrough]];
      case field_key("name"):
        draft.span.name = set_.names.number(without_credentials(json_.scalar().substr(0, 1'000)));
        return;
      case field_key("kind"): return draft.take_kind(json_.scalar());
      case field_key("status"): return read_status(draft.span);
      case field_key("attributes"):
      case field_key("tags"): return read_attributes(draft);
      case field_key("remoteEndpoint"): return read_remote_endpoint(draft);
      case field_key("binaryAnnotations"): object.has_annotations_v1 = true; return json_.skip();

      case field_key("startTimeUnixNano"):
        object.format = SpanSet::otlp;
        object.start = time_of(json_.scalar(), 0);
        return;
      case field_key("endTimeUnixNano"): object.end = time_of(json_.scalar(), 0); return;
      case field_key("startTime"):
      case field_key("timestamp"): object.start = time_of(json_.scalar(), 3); return;
      case field_key("duration"): object.duration = time_of(json_.scalar(), 3); return;
      default: return json_.skip();
    }
  }

  /// The first CHILD_OF names the parent. Without one, the first FOLLOWS_FROM does.
  void read_references(Object& object) {
    Span& span = object.draft.span;
    if (!json_.enter('[')) return;
    while (json_.next_item()) {
      if (!json_.enter('{')) continue;
      Id trace;
      std::uint64_t id = 0;
      bool follows = false;
      for (std::uint64_t key = 0; json_.next_field(key);) {
        const std::string_view value = json_.scalar();
        if (key == field_key("traceID")) trace = id_of(value);
        if (key == field_key("spanID")) id = span_id_of(value);
        if (key == field_key("refType")) follows = lower_case(value).starts_with("follows");
      }
      if (span.parent_id != 0 && (follows || !span.follows)) continue;
      span.parent_id = id;
      span.follows = follows;
      object.parent_trace = trace;
    }
  }

  void read_status(Span& span) {
    if (!json_.enter('{')) return;
    for (std::uint64_t key = 0; json_.next_field(key);) {
      const std::string_view value = json_.scalar();
      if (key == field_key("code") && (value == "2" || lower_case(value).ends_with("error"))) span.failed = true;
    }
  }

  void read_remote_endpoint(SpanDraft& draft) {
    if (!json_.enter('{')) return;
    for (std::uint64_t key = 0; json_.next_field(key);) {
      const std::string_view value = json_.scalar();
      if (key == field_key("serviceName")) draft.take_remote_service(value, set_.names);
      if (key == field_key("ipv4")) draft.take_attribute(field_key("net.peer.ip"), value, set_.names);
    }
  }

  /// A scalar, or OTLP's AnyValue that has one.
  void read_attribute_value() {
    if (json_.peek() != '{') {
      value_ = json_.scalar();
      return;
    }
    json_.enter('{');
    for (std::uint64_t type = 0; json_.next_field(type);) value_ = json_.scalar();
  }

  /// Jaeger's storage has a field for each type, and the unused ones have their defaults.
  void read_typed_value() {
    const std::string_view value = json_.scalar();
    if (value_.empty() || (!value.empty() && value != "0" && value != "false")) value_ = value;
  }

  /// Zipkin has an object. The others have a list of objects, each with a key and a value.
  void read_attributes(SpanDraft& draft) {
    std::uint64_t key = 0;
    if (json_.peek() == '{') {
      for (json_.enter('{'); json_.next_field(key);) draft.take_attribute(key, json_.scalar(), set_.names);
      return;
    }
    if (!json_.enter('[')) return;
    while (json_.next_item()) {
      if (!json_.enter('{')) continue;
      std::uint64_t attribute = 0;
      value_.clear();
      while (json_.next_field(key)) {
        if (key == field_key("key"))
          attribute = field_key(json_.scalar());
        else if (key == field_key("value"))
          read_attribute_value();
        else if (key == field_key("value_string") || key == field_key("value_bool") || key == field_key("value_long"))
          read_typed_value();
        else
          json_.skip();
      }
      draft.take_attribute(attribute, value_, set_.names);
    }
  }

  /// Jaeger's process, OTLP's resource or Zipkin's endpoint.
  void read_process(SpanDraft& process) {
    if (!json_.enter('{')) return;
    for (std::uint64_t key = 0; json_.next_field(key);) {
      if (key == field_key("tags") || key == field_key("attributes"))
        read_attributes(process);
      else
        process.take_attribute(key == field_key("serviceName") ? field_key("service.name") : key, json_.scalar(),
                               set_.names);
    }
  }

  void read_processes() {
    if (!json_.enter('{')) return;
    for (std::uint64_t key = 0; json_.next_field(key);) {
      SpanDraft process;
      read_process(process);
      processes_.push_back({process_ids_.number(key), process.span.service, process.span.host});
    }
  }

  void add_span(const Object& object) {
    Span span = object.draft.span;
    if (span.id == 0 || object.trace == Id{}) {
      set_.without_id += object.trace != Id{} || object.start.has_value();
      return;
    }
    span.trace = set_.trace_ids.number(object.trace.first, object.trace.second);
    // A reference into another trace is a link, and no parent.
    if (object.parent_trace != Id{} && object.parent_trace.second != object.trace.second) span.parent_id = 0;
    span.has_start = object.start > Time::zero();
    if (span.has_start) span.start = *object.start;
    const std::optional<Duration> duration = span.has_start && object.end ? *object.end - span.start : object.duration;
    span.has_duration = duration >= Duration::zero() && duration <= kLongestSpan;
    if (span.has_duration) span.duration = *duration;
    if (span.kind == SpanKind::internal && span.database != 0) span.kind = SpanKind::client;
    // These are parts of the call around them.
    if (const std::string& name = set_.names[span.name];
        name == "dns.lookup" || name == "tcp.connect" || name == "tls.connect")
      span.kind = SpanKind::internal;
    span.host = object.resource.span.host;
    if (object.resource.span.service != 0) {
      span.service = object.resource.span.service;
    } else if (object.process) {
      // The processes of a trace come after its spans. Until then, `host` has the id of the process.
      span.service = kNone;
      span.host = *object.process;
    }
    set_.formats |= object.format;
    set_.zipkin_v1 += object.has_annotations_v1;
    set_.spans.push_back(span);
    if (set_.spans.size() > most_) json_.stop();
  }

  /// Gives the spans from `first` on the service and the host that the object around them names.
  void name_services(const Object& object, std::size_t first) {
    const Span& resource = object.resource.span;
    if (resource.service == 0 && processes_.size() == object.first_process) return;
    position_of_process_.resize(process_ids_.size());
    for (std::size_t i = object.first_process; i < processes_.size(); ++i)
      position_of_process_[processes_[i].id] = static_cast<std::uint32_t>(i);
    for (std::size_t i = first; i < set_.spans.size(); ++i) {
      Span& span = set_.spans[i];
      if (span.service == kNone) {
        const std::uint32_t at = position_of_process_[span.host];
        if (at >= processes_.size() || processes_[at].id != span.host) continue;
        span.service = processes_[at].service;
        span.host = processes_[at].host;
      } else if (resource.service != 0) {
        span.service = resource.service;
        span.host = resource.host;
      }
    }
  }

  JsonStream json_;
  SpanSet& set_;
  std::size_t most_;
  std::string value_;  ///< Of the attribute that is being read.
  Numbering process_ids_;
  std::vector<Process> processes_;  ///< Of the objects that are being read.
  std::vector<std::uint32_t> position_of_process_;
};

}  // namespace

std::optional<InputError> read_spans(const TextSource& source, std::string_view file, SpanSet& set, std::size_t most) {
  return SpanReader(source, set, most).read(file);
}

std::optional<InputError> read_spans(std::string_view text, std::string_view file, SpanSet& set, std::size_t most) {
  return read_spans(TextSource([&text] { return std::exchange(text, {}); }), file, set, most);
}

bool looks_like_traces(std::string_view text) {
  constexpr std::size_t kLookedAt = 4 << 20;
  // Other formats can hold JSON further down, as a manifest does.
  const std::size_t first = text.find_first_not_of(" \t\r\n\xef\xbb\xbf");
  if (first == std::string_view::npos || (text[first] != '{' && text[first] != '[')) return false;
  SpanSet set;
  return !read_spans(text.substr(0, kLookedAt), {}, set, 0);
}

std::string trace_id_text(const SpanSet& set, std::uint32_t trace) {
  const auto& [high, low] = set.trace_ids.key(trace);
  return high == 0 ? fmt::format("{:016x}", low) : fmt::format("{:016x}{:016x}", high, low);
}

}  // namespace netsplit::traces
