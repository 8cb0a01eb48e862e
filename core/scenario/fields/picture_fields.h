#pragma once
#include "core/scenario/fields/fields.h"
#include "core/scenario/lesson_picture.h"

namespace netsplit {

void picture_text_fields(Fields& f, LessonPicture::Text& text);
/// Adds to what `picture` has, so that a step can begin with its lesson's picture.
void picture_fields(Fields& f, LessonPicture& picture);

}  // namespace netsplit
