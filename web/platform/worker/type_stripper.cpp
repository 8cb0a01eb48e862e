// The page and its workers download the script that strips TypeScript's types when they first need it.
#include <emscripten.h>

#include "core/script/typescript.h"

// The program waits for the answer, so the request is synchronous. A worker has the page's version in its own address, and the
// script ends in a comment with its version.
// clang-format off
EM_JS(char*, download_type_stripper, (), {
  let text = self.netsplitTypeStripper;
  if (!text) {
    try {
      const query = self.document ? "?v=" + document.querySelector("script[data-version]").dataset.version : location.search;
      const request = new XMLHttpRequest();
      request.open("GET", "strip-types.js" + query, false);
      request.send();
      if (request.status !== 200) return 0;
      text = request.responseText;
      self.netsplitExpectVersion(text.slice(text.lastIndexOf("/") + 1));
    } catch (error) {
      return 0;
    }
  }
  const length = lengthBytesUTF8(text) + 1;
  const address = _malloc(length);
  stringToUTF8(text, address, length);
  return address;
});
// clang-format on

// The linker takes this definition, and so leaves out the core's with its text.
extern "C" const char* netsplit_type_stripper() {
  static const char* text = nullptr;
  if (!text) text = download_type_stripper();
  return text;
}
