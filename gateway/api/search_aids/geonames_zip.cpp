#include "gateway/api/search_aids/geonames_zip.hpp"

#include <archive.h>
#include <archive_entry.h>

#include <memory>

#include "base/text.hpp"
#include "gateway/api/search_aids/geonames.hpp"

namespace resalehub::geonames {
namespace {

problem damaged_zip_problem() {
  return file_problem("archive", 0, "The archive is damaged or encrypted. Download it again.");
}

bool is_file_of_places(archive_entry* entry) {
  const char* path = archive_entry_pathname(entry);
  if (path == nullptr) return false;
  auto name = lowercased(path);
  name.erase(0, name.rfind('/') + 1);
  // macOS adds a file "._NAME" with the attributes of each file.
  return (name.ends_with(".txt") || name.ends_with(".csv")) && name != "readme.txt" &&
         !name.starts_with('.');
}

std::optional<problem> append_entry(archive* zip, std::string& text) {
  std::array<char, 16 << 10> block{};
  while (const auto size = archive_read_data(zip, block.data(), block.size())) {
    if (size < 0) return damaged_zip_problem();
    text.append(block.data(), static_cast<std::size_t>(size));
    if (text.size() > text_bytes_max) return too_large_problem();
  }
  if (!text.ends_with('\n')) text += '\n';
  return std::nullopt;
}

}  // namespace

result<std::string> unzip_text(std::string_view bytes) {
  const std::unique_ptr<archive, decltype(&archive_read_free)> zip{archive_read_new(),
                                                                   archive_read_free};
  // This reader takes the entries from the directory at the end, so it refuses a cut-off download,
  // and skips an entry without unpacking it.
  archive_read_support_format_zip_seekable(zip.get());
  if (archive_read_open_memory(zip.get(), bytes.data(), bytes.size()) != ARCHIVE_OK)
    return damaged_zip_problem();
  std::string text;
  for (archive_entry* entry = nullptr;;) {
    const int status = archive_read_next_header(zip.get(), &entry);
    if (status == ARCHIVE_EOF) return text;
    if (status < ARCHIVE_WARN) return damaged_zip_problem();
    if (is_file_of_places(entry)) TRY_VOID(append_entry(zip.get(), text));
  }
}

}  // namespace resalehub::geonames
