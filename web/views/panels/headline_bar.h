#pragma once
#include <span>
#include <string>

#include "web/views/common/panel.h"

namespace netsplit {

/// The workbench's sentence, and the switch between its pictures. Returns the sentence.
std::string draw_headline_bar(const PanelContext& context, Rect rect, std::span<const PictureName> pictures,
                              StagePicture shown);

}  // namespace netsplit
