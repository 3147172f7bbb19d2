#include "storage/encrypted_files.hpp"

#include <rocksdb/file_system.h>

#include <algorithm>

#include "base/check.hpp"

namespace resalehub {
namespace {

using rocksdb::FileOptions;
using rocksdb::FSRandomAccessFile;
using rocksdb::FSSequentialFile;
using rocksdb::FSWritableFile;
using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;
using rocksdb::Slice;

/// The other files of a store are its lock, id, options, warnings and the name of its manifest.
bool is_data_file(std::string_view path) {
  const auto name = path.substr(path.rfind('/') + 1);
  return name.ends_with(".sst") || name.ends_with(".log") || name.starts_with("MANIFEST-");
}

IOStatus read_file_start(rocksdb::FileSystem& disk, const std::string& path, std::string& start) {
  std::unique_ptr<FSRandomAccessFile> file;
  auto status = disk.NewRandomAccessFile(path, {}, &file, nullptr);
  char buffer[file_header_bytes];
  Slice found;
  if (status.ok()) status = file->Read(0, sizeof buffer, IOOptions{}, &found, buffer, nullptr);
  if (status.ok()) start = found.ToString();
  return status;
}

void decrypt_read_bytes(const file_cipher& cipher, std::uint64_t offset, const Slice& found,
                        char* buffer) {
  check(found.empty() || found.data() == buffer, "an encrypted file is not mapped into memory");
  cipher.apply(offset, {buffer, found.size()});
}

// These classes do not derive from RocksDB's wrappers, which would pass a call that is not
// overridden to the disk unchanged.

class decrypting_sequential_file final : public FSSequentialFile {
 public:
  decrypting_sequential_file(std::unique_ptr<FSSequentialFile> after_header, file_cipher cipher)
      : file_(std::move(after_header)), cipher_(std::move(cipher)) {}

  IOStatus Read(std::size_t size, const IOOptions& io, Slice* found, char* buffer,
                IODebugContext* debug) override {
    auto status = file_->Read(size, io, found, buffer, debug);
    if (!status.ok()) return status;
    decrypt_read_bytes(cipher_, offset_, *found, buffer);
    offset_ += found->size();
    return status;
  }
  IOStatus Skip(std::uint64_t size) override {
    offset_ += size;
    return file_->Skip(size);
  }

 private:
  const std::unique_ptr<FSSequentialFile> file_;
  const file_cipher cipher_;
  std::uint64_t offset_ = 0;
};

class decrypting_random_file final : public FSRandomAccessFile {
 public:
  decrypting_random_file(std::unique_ptr<FSRandomAccessFile> file, file_cipher cipher)
      : file_(std::move(file)), cipher_(std::move(cipher)) {}

  IOStatus Read(std::uint64_t offset, std::size_t size, const IOOptions& io, Slice* found,
                char* buffer, IODebugContext* debug) const override {
    auto status = file_->Read(cipher_.header.size() + offset, size, io, found, buffer, debug);
    if (status.ok()) decrypt_read_bytes(cipher_, offset, *found, buffer);
    return status;
  }
  IOStatus Prefetch(std::uint64_t offset, std::size_t size, const IOOptions& io,
                    IODebugContext* debug) override {
    return file_->Prefetch(cipher_.header.size() + offset, size, io, debug);
  }
  void Hint(AccessPattern pattern) override { file_->Hint(pattern); }

 private:
  const std::unique_ptr<FSRandomAccessFile> file_;
  const file_cipher cipher_;
};

class encrypting_file final : public FSWritableFile {
 public:
  encrypting_file(std::unique_ptr<FSWritableFile> file, file_cipher cipher, bool is_new)
      : file_(std::move(file)), cipher_(std::move(cipher)), may_append_(is_new) {}

  using FSWritableFile::Append;
  /// The header is written with the first bytes, so it needs no sync of its own.
  IOStatus Append(const Slice& bytes, const IOOptions& io, IODebugContext* debug) override {
    if (!may_append_) return IOStatus::IOError("appending would use a keystream twice");
    if (bytes.empty()) return IOStatus::OK();
    buffer_.assign(size_ == 0 ? cipher_.header : "").append(bytes.ToStringView());
    cipher_.apply(size_, std::span{buffer_}.last(bytes.size()));
    size_ += bytes.size();
    auto status = file_->Append(buffer_, io, debug);
    may_append_ = status.ok();
    return status;
  }
  IOStatus Truncate(std::uint64_t size, const IOOptions& io, IODebugContext* debug) override {
    may_append_ = false;
    size_ = size;
    return file_->Truncate(size == 0 ? 0 : cipher_.header.size() + size, io, debug);
  }
  std::uint64_t GetFileSize(const IOOptions&, IODebugContext*) override { return size_; }
  void PrepareWrite(std::size_t offset, std::size_t size, const IOOptions& io,
                    IODebugContext* debug) override {
    file_->PrepareWrite(cipher_.header.size() + offset, size, io, debug);
  }
  void SetPreallocationBlockSize(std::size_t size) override {
    file_->SetPreallocationBlockSize(size);
  }

  IOStatus Flush(const IOOptions& io, IODebugContext* debug) override {
    return file_->Flush(io, debug);
  }
  IOStatus Sync(const IOOptions& io, IODebugContext* debug) override {
    return file_->Sync(io, debug);
  }
  IOStatus Fsync(const IOOptions& io, IODebugContext* debug) override {
    return file_->Fsync(io, debug);
  }
  IOStatus Close(const IOOptions& io, IODebugContext* debug) override {
    return file_->Close(io, debug);
  }
  bool IsSyncThreadSafe() const override { return file_->IsSyncThreadSafe(); }

 private:
  const std::unique_ptr<FSWritableFile> file_;
  const file_cipher cipher_;
  bool may_append_;
  std::uint64_t size_ = 0;
  std::string buffer_;
};

class encrypted_files final : public rocksdb::FileSystemWrapper {
 public:
  encrypted_files(const std::shared_ptr<rocksdb::FileSystem>& disk, file_keys keys)
      : FileSystemWrapper(disk), keys_(std::move(keys)) {}
  const char* Name() const override { return "encrypted_files"; }

  IOStatus NewSequentialFile(const std::string& path, const FileOptions& how,
                             std::unique_ptr<FSSequentialFile>* file,
                             IODebugContext* debug) override {
    file_cipher cipher;
    auto status = read_cipher(path, cipher);
    if (status.ok()) status = target()->NewSequentialFile(path, how, file, debug);
    if (status.ok()) status = (*file)->Skip(cipher.header.size());
    if (status.ok()) *file = std::make_unique<decrypting_sequential_file>(std::move(*file), cipher);
    return status;
  }

  IOStatus NewRandomAccessFile(const std::string& path, const FileOptions& how,
                               std::unique_ptr<FSRandomAccessFile>* file,
                               IODebugContext* debug) override {
    file_cipher cipher;
    auto status = read_cipher(path, cipher);
    if (status.ok()) status = target()->NewRandomAccessFile(path, how, file, debug);
    if (status.ok()) *file = std::make_unique<decrypting_random_file>(std::move(*file), cipher);
    return status;
  }

  IOStatus NewWritableFile(const std::string& path, const FileOptions& how,
                           std::unique_ptr<FSWritableFile>* file, IODebugContext* debug) override {
    auto status = target()->NewWritableFile(path, how, file, debug);
    if (status.ok() && is_data_file(path))
      *file = std::make_unique<encrypting_file>(std::move(*file), keys_.make_cipher(), true);
    return status;
  }

  /// The file can only be truncated: a crash may have cut off bytes that are still on the disk.
  IOStatus ReopenWritableFile(const std::string& path, const FileOptions& how,
                              std::unique_ptr<FSWritableFile>* file,
                              IODebugContext* debug) override {
    file_cipher cipher;
    auto status = read_cipher(path, cipher);
    if (status.ok()) status = target()->ReopenWritableFile(path, how, file, debug);
    if (status.ok()) *file = std::make_unique<encrypting_file>(std::move(*file), cipher, false);
    return status;
  }

  /// Replaces the file instead of recycling it. It needs a new nonce, with which its old records
  /// would read as noise, and recovery could not tell them from damage.
  IOStatus ReuseWritableFile(const std::string& path, const std::string& old_path,
                             const FileOptions& how, std::unique_ptr<FSWritableFile>* file,
                             IODebugContext* debug) override {
    const auto status = DeleteFile(old_path, how.io_options, debug);
    return status.ok() ? NewWritableFile(path, how, file, debug) : status;
  }

  IOStatus GetFileSize(const std::string& path, const IOOptions& io, std::uint64_t* size,
                       IODebugContext* debug) override {
    file_cipher cipher;
    auto status = target()->GetFileSize(path, io, size, debug);
    if (status.ok()) status = read_cipher(path, cipher);
    if (status.ok()) *size -= std::min(*size, cipher.header.size());
    return status;
  }

 private:
  IOStatus read_cipher(const std::string& path, file_cipher& cipher) const {
    if (!is_data_file(path)) return IOStatus::OK();
    std::string start;
    if (auto status = read_file_start(*target(), path, start); !status.ok()) return status;
    const auto found = keys_.find_cipher(path, start);
    // Not Corruption, which a recovery may take for the end of the log.
    if (!found) return IOStatus::IOError(found.problem().detail);
    cipher = *found;
    return IOStatus::OK();
  }

  const file_keys keys_;
};

}  // namespace

std::shared_ptr<rocksdb::FileSystem> make_encrypted_files(
    const std::shared_ptr<rocksdb::FileSystem>& disk, const file_keys& keys) {
  return std::make_shared<encrypted_files>(disk, keys);
}

result<std::size_t> count_outdated_store_files(rocksdb::FileSystem& disk, const file_keys& keys,
                                               const std::string& directory) {
  const IOOptions io;
  std::size_t count = 0;
  std::vector<std::string> names;
  auto status = disk.GetChildren(directory, io, &names, nullptr);
  if (status.IsNotFound()) return count;
  for (const auto& name : names) {
    if (!is_data_file(name)) continue;
    const auto path = directory + "/" + name;
    std::string start;
    const auto read = read_file_start(disk, path, start);
    if (!read.ok() && !read.IsPathNotFound()) status = read;
    if (start.empty()) continue;
    TRY(cipher, keys.find_cipher(path, start));
    if (!keys.is_current(cipher)) ++count;
  }
  // RocksDB does not sync its deletions.
  std::unique_ptr<rocksdb::FSDirectory> opened;
  if (status.ok()) status = disk.NewDirectory(directory, io, &opened, nullptr);
  if (status.ok()) status = opened->Fsync(io, nullptr);
  if (status.ok()) return count;
  return problem{code::internal,
                 "The files in " + directory + " cannot be read: " + status.ToString() + "."};
}

}  // namespace resalehub
