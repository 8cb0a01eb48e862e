#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.h"

namespace netsplit {

/// Which part of the window a picture shows: the stage or the view that replaces it, the view below, or everything.
enum class PicturePart : std::uint8_t { main, lower, window };
/// Which time range is exported: the whole run, the run so far, up to the moment shown, or the range of the selected
/// view.
enum class ExportScope : std::uint8_t { whole, so_far, up_to_now, shown };
enum class ExportKind : std::uint8_t { picture, film, text };

struct ExportFormat {
  std::string_view name;  ///< of core/formats for a text
  std::string_view label;
  std::string_view extension;
  ExportKind kind;
  std::string_view opens;  ///< what it is for, in a sentence
};
std::span<const ExportFormat> export_kinds();
const ExportFormat& export_kind(std::string_view name);

/// What the reader chose in the export sheet.
struct ExportChoice {
  std::string format = "png";
  PicturePart part = PicturePart::main;
  int pixels = 2;         ///< device pixels per unit of a PNG
  int film_seconds = 10;  ///< 0: as long as playing takes at the current speed
  ExportScope scope = ExportScope::so_far;
};
inline constexpr int kFilmLengths[] = {5, 10, 30, 60};
inline constexpr double kLongestFilm = 600;  ///< seconds

/// What the export sheet offers.
struct ExportOffer {
  struct Part {
    PicturePart part{};
    std::string_view name;
    float width = 0;
    float height = 0;
  };
  struct Stretch {
    ExportScope scope{};
    std::string name;
    Time from{};
    Time to{};
  };
  ExportChoice choice;
  std::vector<Part> parts;
  std::vector<Stretch> stretches;
  Time reached{};           ///< how far the run has come; the rest is simulated before the export
  double film_seconds = 0;  ///< how long the film would be
  bool films = false;       ///< this platform can record videos
};

/// A safe file name: only the letters, digits, dots and dashes of the scenario's name, which is untrusted. An empty
/// extension adds none.
std::string export_file_name(std::string_view scenario, std::string_view extension);

}  // namespace netsplit
