#pragma once
/// Turns the HTML descriptions of other shops into plain text. It keeps paragraphs, line breaks and
/// the items of lists. The result is never shown as HTML, so it need not be free of markup. Pure
/// function, any thread.

#include <string>
#include <string_view>

namespace resalehub {

/// Takes and returns UTF-8. Line feeds count as line breaks unless tags do that job.
std::string html_to_text(std::string_view html);

}  // namespace resalehub
