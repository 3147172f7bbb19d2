#include "storage/write_ahead_check.hpp"

#include <rocksdb/env.h>

#include <array>
#include <bit>
#include <charconv>
#include <cstring>
#include <map>
#include <memory>
#include <string_view>

namespace resalehub {
namespace {

// RocksDB's write-ahead format (db/log_format.h): a file consists of blocks of 32 KiB, a block of
// fragments. A record is one `full` fragment, or a `first`, any number of `middle` and a `last`
// one.
//   fragment := crc u32, length u16, type u8, payload
//             | crc u32, length u16, type u8, file number u32, payload   (recyclable types, from 5
//             on)
// Numbers are little-endian. The crc covers everything after the length. The last bytes of a block
// are unused if no header fits. A recycled file contains old fragments with another file number.
constexpr std::size_t block_bytes = 32768;
constexpr std::size_t short_header_bytes = 7;
constexpr std::size_t long_header_bytes = 11;
constexpr std::uint8_t full = 1;
constexpr std::uint8_t first = 2;
constexpr std::uint8_t last = 4;
/// In recyclable files, RocksDB adds this offset to the type number of each fragment.
constexpr std::uint8_t recyclable_type_offset = 4;

constexpr std::array<std::uint32_t, 256> crc_table() {
  std::array<std::uint32_t, 256> table{};
  for (std::uint32_t i = 0; i < table.size(); ++i) {
    table[i] = i;
    for (int bit = 0; bit < 8; ++bit)
      table[i] = table[i] >> 1 ^ (table[i] % 2 == 1 ? 0x82f63b78u : 0u);
  }
  return table;
}

constexpr auto table = crc_table();

std::uint32_t crc_step(std::uint32_t crc, char byte) {
  return table[(crc ^ static_cast<std::uint8_t>(byte)) & 0xff] ^ crc >> 8;
}

/// CRC-32C. RocksDB stores it rotated and with a constant added ("masked").
std::uint32_t crc_of(std::string_view bytes) {
  std::uint32_t crc = ~0u;
  for (const char byte : bytes) crc = crc_step(crc, byte);
  return ~crc;
}
std::uint32_t mask_crc(std::uint32_t crc) { return std::rotr(crc, 15) + 0xa282ead8u; }
std::uint32_t unmask_crc(std::uint32_t stored) { return std::rotl(stored - 0xa282ead8u, 15); }

/// Returns true if flipping one bit of the bytes or of the stored crc would make the crc match. A
/// torn write practically never looks like this.
bool is_one_bit_from_crc(std::string_view bytes, std::uint32_t stored) {
  const auto crc = crc_of(bytes);
  if (std::popcount(mask_crc(crc) ^ stored) == 1) return true;
  const auto difference = crc ^ unmask_crc(stored);
  if (difference == 0) return false;
  // The effect of a flipped bit on the crc depends only on its distance from the end.
  std::array<std::uint32_t, 8> effects{};
  for (std::size_t bit = 0; bit < effects.size(); ++bit)
    effects[bit] = crc_step(0, static_cast<char>(1 << bit));
  for (std::size_t i = 0; i < bytes.size(); ++i)
    for (auto& effect : effects) {
      if (effect == difference) return true;
      effect = crc_step(effect, 0);
    }
  return false;
}

template <class Number>
Number little_endian_at(std::string_view bytes, std::size_t at) {
  Number number = 0;
  for (std::size_t i = sizeof(Number); i-- > 0;)
    number = static_cast<Number>(number << 8 | static_cast<std::uint8_t>(bytes[at + i]));
  return number;
}

struct fragment {
  std::uint8_t type = 0;
  std::size_t size = 0;  ///< size of the fragment in bytes, including its header
  bool intact = false;
  bool belongs_to_file = false;  ///< type and file number fit this file, with at most one wrong bit

  bool begins_record() const { return intact && (type == full || type == first); }
};

class write_ahead_file {
 public:
  write_ahead_file(std::uint64_t number, std::string bytes)
      : number_(static_cast<std::uint32_t>(number)), bytes_(std::move(bytes)) {
    if (bytes_.size() > short_header_bytes) recyclable_ = bytes_[6] > recyclable_type_offset;
  }

  /// A record of this file that cannot be read completely.
  struct torn_record {
    std::size_t record = 0;    ///< offset of the torn record in the file
    std::size_t fragment = 0;  ///< offset of the record's first unreadable fragment
  };
  /// Returns the first torn record, or nothing if the file ends after an intact one.
  std::optional<torn_record> find_torn_record() const {
    std::size_t at = 0, record = 0;
    bool within = false;
    while (header_fits_at(at)) {
      const auto found = fragment_at(at);
      if (!within) record = at;
      if (!found.intact && !within && !found.belongs_to_file && !has_single_bit_error(at))
        return std::nullopt;
      if (!found.intact) return torn_record{record, at};
      within = found.type != full && found.type != last;
      at = next_header_offset(at, found.size);
    }
    // The last few bytes of a recycled file may be left from its previous use.
    const bool short_header = (at == 0 || !recyclable_) && at < bytes_.size() &&
                              bytes_.find_first_not_of('\0', at) != bytes_.npos;
    if (within || short_header) return torn_record{within ? record : at, at};
    return std::nullopt;
  }

  /// Returns true if the fragment at this offset has exactly one wrong bit.
  bool has_single_bit_error(std::size_t at) const {
    if (!header_fits_at(at)) return false;
    // The old bytes at the end of a recycled file may be one bit away from any crc by chance.
    if (at > 0 && wrong_file_number_bits(at) > 1) return false;
    const std::string_view bytes = bytes_;
    const auto stored = little_endian_at<std::uint32_t>(bytes, at);
    const auto length = little_endian_at<std::uint16_t>(bytes, at + 4);
    const auto block_end = std::min((at / block_bytes + 1) * block_bytes, bytes.size());
    const auto covered = [&](std::size_t payload) {
      const auto size = header_bytes() + payload;
      return at + size <= block_end ? bytes.substr(at + 6, size - 6) : std::string_view();
    };
    if (const auto all = covered(length); !all.empty() && is_one_bit_from_crc(all, stored))
      return true;
    for (int bit = 0; bit < 16; ++bit)
      if (const auto all = covered(length ^ 1u << bit);
          !all.empty() && wrong_file_number_bits(at) == 0 && mask_crc(crc_of(all)) == stored)
        return true;
    return false;
  }

  bool record_begins_after(std::size_t at) const {
    if (!header_fits_at(at)) return false;
    for (at = next_header_offset(at, fragment_at(at).size); header_fits_at(at);) {
      const auto found = fragment_at(at);
      if (found.begins_record()) return true;
      const auto next_block = (at / block_bytes + 1) * block_bytes;
      at = found.intact || found.belongs_to_file ? next_header_offset(at, found.size) : next_block;
    }
    return false;
  }

  bool begins_with_record() const { return header_fits_at(0) && fragment_at(0).begins_record(); }

 private:
  std::size_t header_bytes() const { return recyclable_ ? long_header_bytes : short_header_bytes; }
  bool header_fits_at(std::size_t at) const { return at + header_bytes() <= bytes_.size(); }

  int wrong_file_number_bits(std::size_t at) const {
    return recyclable_ ? std::popcount(little_endian_at<std::uint32_t>(bytes_, at + 7) ^ number_)
                       : 0;
  }

  std::size_t next_header_offset(std::size_t at, std::size_t size) const {
    const auto block_end = (at / block_bytes + 1) * block_bytes;
    const auto next = at + size;
    return next + header_bytes() > block_end ? block_end : next;
  }

  fragment fragment_at(std::size_t at) const {
    const std::string_view bytes = bytes_;
    fragment found;
    const auto type = static_cast<std::uint8_t>(bytes[at + 6]);
    const auto payload = little_endian_at<std::uint16_t>(bytes, at + 4);
    const auto block_end = std::min((at / block_bytes + 1) * block_bytes, bytes.size());
    const std::uint8_t lowest = recyclable_ ? 1 + recyclable_type_offset : 1;
    const bool typed = type >= lowest && type < lowest + last;
    found.type = static_cast<std::uint8_t>(recyclable_ ? type - recyclable_type_offset : type);
    found.size = std::min(header_bytes() + payload, block_end - at);
    const int wrong_bits = (typed ? 0 : type == 0 ? 2 : 1) + wrong_file_number_bits(at);
    const bool fits = at + header_bytes() + payload <= block_end;
    const bool matches_crc =
        fits && mask_crc(crc_of(bytes.substr(at + 6, header_bytes() - 6 + payload))) ==
                    little_endian_at<std::uint32_t>(bytes, at);
    found.intact = wrong_bits == 0 && matches_crc;
    // A fragment with the right crc has no wrong bit: it is from another use of a recycled file.
    found.belongs_to_file = wrong_bits < (matches_crc ? 1 : 2);
    return found;
  }

  const std::uint32_t number_;
  const std::string bytes_;
  bool recyclable_ = false;
};

std::map<std::uint64_t, std::string> list_write_ahead_files(rocksdb::Env& env,
                                                            const std::string& directory) {
  std::vector<std::string> names;
  std::map<std::uint64_t, std::string> found;
  if (!env.GetChildren(directory, &names).ok()) return found;  // the store does not exist yet
  for (const auto& name : names) {
    std::uint64_t number = 0;
    const auto end = std::from_chars(name.data(), name.data() + name.size(), number).ptr;
    if (std::string_view(end) == ".log") found[number] = name;
  }
  return found;
}

rocksdb::Status read_write_ahead_file(rocksdb::Env& env, const std::string& path,
                                      std::string& bytes) {
  return rocksdb::ReadFileToString(&env, path, &bytes);
}

rocksdb::Status truncate_file(rocksdb::Env& env, const std::string& path, std::uint64_t bytes) {
  std::unique_ptr<rocksdb::WritableFile> file;
  auto status = env.ReopenWritableFile(path, &file, rocksdb::EnvOptions());
  if (status.ok()) status = file->Truncate(bytes);
  if (status.ok()) status = file->Fsync();
  return status.ok() ? file->Close() : status;
}

rocksdb::Status truncate_torn_files(rocksdb::Env& env, const std::string& directory) {
  for (const auto& [number, name] : list_write_ahead_files(env, directory)) {
    const auto path = directory + "/" + name;
    std::string bytes;
    auto status = read_write_ahead_file(env, path, bytes);
    if (!status.ok()) return status;
    const auto torn = write_ahead_file(number, std::move(bytes)).find_torn_record();
    if (torn) status = truncate_file(env, path, torn->record);
    if (!status.ok()) return status;
  }
  return rocksdb::Status::OK();
}

}  // namespace

std::optional<std::string> find_write_ahead_damage(rocksdb::Env& env,
                                                   const std::string& directory) {
  std::string damaged;
  for (const auto& [number, name] : list_write_ahead_files(env, directory)) {
    std::string bytes;
    const auto status = read_write_ahead_file(env, directory + "/" + name, bytes);
    if (!status.ok()) return name + " cannot be read: " + status.ToString();
    const write_ahead_file file(number, std::move(bytes));
    if (!damaged.empty() && file.begins_with_record()) return damaged;
    const auto torn = file.find_torn_record();
    if (!torn) continue;
    const auto at = torn->fragment;
    damaged = name + " cannot be read at byte " + std::to_string(at);
    if (file.has_single_bit_error(at) || file.record_begins_after(at)) return damaged;
  }
  return std::nullopt;
}

rocksdb::Status truncate_torn_write_ahead(rocksdb::Env& env, const std::string& directory) {
  if (list_write_ahead_files(env, directory).empty()) return rocksdb::Status::OK();
  rocksdb::FileLock* lock = nullptr;
  auto status = env.LockFile(directory + "/LOCK", &lock);
  if (!status.ok()) return status;
  status = truncate_torn_files(env, directory);
  const auto unlocked = env.UnlockFile(lock);
  return status.ok() ? unlocked : status;
}

}  // namespace resalehub
