#include "web/base/render/painter.h"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <string>

#include "shaders.h"
#include "web/base/render/gl.h"
#include "web/base/render/ground.h"

namespace netsplit {
namespace {

#ifdef __EMSCRIPTEN__
constexpr const char* kPreamble = "#version 300 es\nprecision highp float;\nprecision highp int;\n";
#else
constexpr const char* kPreamble = "#version 330 core\n";
#endif
constexpr std::size_t kRow = 256;  ///< Texels per row, as in marks_common.glsl.
constexpr int kSquare = 6;         ///< Vertices per quad, as in marks_common.glsl.

unsigned compile(unsigned kind, std::initializer_list<std::string_view> parts) {
  std::string text = kPreamble;
  for (std::string_view part : parts) text += part;
  const char* source = text.c_str();
  const unsigned shader = glCreateShader(kind);
  glShaderSource(shader, 1, &source, nullptr);
  glCompileShader(shader);
  return shader;
}

unsigned link(unsigned vertex, unsigned fragment) {
  const unsigned program = glCreateProgram();
  glAttachShader(program, vertex);
  glAttachShader(program, fragment);
  glLinkProgram(program);
  glDeleteShader(vertex);
  glDeleteShader(fragment);
  GLint linked = 0;
  glGetProgramiv(program, GL_LINK_STATUS, &linked);
  if (linked) return program;
  glDeleteProgram(program);
  return 0;
}

}  // namespace

// With n segments, the error is at most the curve's second derivative divided by 8 n^2.
std::uint32_t pieces_of(const Curve& curve, float off) {
  const auto& [a, b, c, d] = curve;
  const float bend = 6 * std::max(length(a - b * 2 + c), length(b - c * 2 + d));
  return static_cast<std::uint32_t>(std::clamp(std::sqrt(bend / (8 * off)), 0.0f, 31.0f)) + 1;
}

bool Painter::build() {
  using namespace shaders;
  const auto make = [](std::initializer_list<std::string_view> vertex,
                       std::initializer_list<std::string_view> fragment) {
    return Program{.program = link(compile(GL_VERTEX_SHADER, vertex), compile(GL_FRAGMENT_SHADER, fragment))};
  };
  programs_ = {make({marks_common, curve_common, line_vertex}, {line_fragment}),
               make({marks_common, curve_common, packet_vertex}, {packet_fragment}),
               make({marks_common, node_common, node_vertex}, {node_common, node_fragment})};
  for (Program& p : programs_) {
    if (!p.program) return false;
    p.to_clip = glGetUniformLocation(p.program, "to_clip");
    p.pixel = glGetUniformLocation(p.program, "pixel");
    p.first = glGetUniformLocation(p.program, "first");
  }
  glGenVertexArrays(1, &vertex_array_);
  glGenTextures(1, &texture_);
  glBindTexture(GL_TEXTURE_2D, texture_);
  for (const unsigned filter : {GL_TEXTURE_MIN_FILTER, GL_TEXTURE_MAG_FILTER})
    glTexParameteri(GL_TEXTURE_2D, filter, GL_NEAREST);
  return true;
}

template <class Mark>
int Painter::put(const std::vector<Mark>& marks) {
  const std::size_t first = texels_.size();
  texels_.resize(first + marks.size() * sizeof(Mark) / kTexel);
  if (!marks.empty()) std::memcpy(texels_[first].data(), marks.data(), marks.size() * sizeof(Mark));
  return static_cast<int>(first);
}

int Painter::put_lines() {
  const int marks = put(lines);
  const std::size_t first = texels_.size();
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const auto at = static_cast<std::uint32_t>(marks + i * sizeof(LineMark) / kTexel);
    const std::uint32_t pieces = pieces_of(lines[i].curve, off_curve);
    for (std::uint32_t piece = 0; piece < pieces; ++piece) texels_.push_back({at, piece, pieces, 0});
  }
  return static_cast<int>(first);
}

void Painter::queue(ImDrawList& list) {
  list.AddCallback(on_render, this);
  list.AddCallback(ImDrawCallback_ResetRenderState, nullptr);
}

void Painter::on_render(const ImDrawList*, const ImDrawCmd* command) {
  static_cast<Painter*>(command->UserCallbackData)->render(*command);
}

void Painter::render(const ImDrawCmd& command) {
  if (!built_ && !broken_) {
    built_ = build();
    broken_ = !built_;
  }
  if (!built_ || !clip_to(command)) return;
  const ImDrawData& data = *ImGui::GetDrawData();
  texels_.clear();
  const int first_line = put_lines();
  const std::size_t pieces = texels_.size() - static_cast<std::size_t>(first_line);
  const std::array first{first_line, put(packets), put(nodes)};
  const std::array squares{pieces, packets.size(), nodes.size()};
  if (texels_.empty()) return;
  upload();
  glBindVertexArray(vertex_array_);
  const Point scale{2 / data.DisplaySize.x, -2 / data.DisplaySize.y};
  for (std::size_t i = 0; i < programs_.size(); ++i) {
    if (squares[i] == 0) continue;
    const Program& p = programs_[i];
    glUseProgram(p.program);
    glUniform4f(p.to_clip, scale.x, scale.y, -1 - data.DisplayPos.x * scale.x, 1 - data.DisplayPos.y * scale.y);
    glUniform1f(p.pixel, data.FramebufferScale.x);
    glUniform1i(p.first, first[i]);
    glDrawArrays(GL_TRIANGLES, 0, kSquare * static_cast<GLsizei>(squares[i]));
  }
}

void Painter::upload() {
  texels_.resize((texels_.size() + kRow - 1) / kRow * kRow);
  glBindTexture(GL_TEXTURE_2D, texture_);
  glTexImage2D(GL_TEXTURE_2D, 0, GL_RGBA32UI, kRow, static_cast<GLsizei>(texels_.size() / kRow), 0, GL_RGBA_INTEGER,
               GL_UNSIGNED_INT, texels_.data());
}

void Painter::forget() {
  programs_ = {};
  texture_ = vertex_array_ = 0;
  built_ = broken_ = false;
}

Painter::~Painter() {
  if (!built_) return;
  for (const Program& p : programs_) glDeleteProgram(p.program);
  glDeleteTextures(1, &texture_);
  glDeleteVertexArrays(1, &vertex_array_);
}

}  // namespace netsplit
