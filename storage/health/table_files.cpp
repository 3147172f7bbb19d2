#include "storage/health/table_files.hpp"

#include <rocksdb/convenience.h>
#include <rocksdb/db.h>
#include <rocksdb/file_system.h>

#include "storage/encrypted_files.hpp"
#include "storage/rocks_options.hpp"
#include "storage/write_ahead_check.hpp"

namespace resalehub {
namespace {

/// Opens the store for reading, because only its manifest knows which files are complete.
result<std::vector<table_file>> list_stopped_tables(const std::string& path, rocksdb::Env& env) {
  if (env.FileExists(path + "/CURRENT").IsNotFound()) return std::vector<table_file>{};
  rocksdb::DBOptions options;
  options.env = &env;
  options.paranoid_checks = false;      // it would blame the manifest for a damaged table
  options.wal_dir = path + "/../keys";  // has no write-ahead files, which list no tables
  std::vector<std::string> names;
  auto status = rocksdb::DB::ListColumnFamilies(options, path, &names);
  std::vector<rocksdb::ColumnFamilyDescriptor> families(names.size());
  for (std::size_t i = 0; i < names.size(); ++i) families[i].name = names[i];
  rocksdb::DB* opened = nullptr;
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  if (status.ok())
    status = rocksdb::DB::OpenForReadOnly(options, path, families, &handles, &opened);
  const std::unique_ptr<rocksdb::DB> database(opened);
  if (!status.ok()) return store_open_problem("store", path, status);
  for (auto* handle : handles) database->DestroyColumnFamilyHandle(handle);
  return list_table_files(*database);
}

}  // namespace

std::vector<table_file> list_table_files(rocksdb::DB& database) {
  std::vector<rocksdb::LiveFileMetaData> live;
  database.GetLiveFilesMetaData(&live);
  std::vector<table_file> files;
  files.reserve(live.size());
  for (const auto& one : live)
    files.push_back({.path = one.db_path + one.name, .bytes = one.size, .env = database.GetEnv()});
  return files;
}

std::optional<std::string> find_table_damage(const table_file& file) {
  rocksdb::Options options;
  options.env = file.env;
  const auto status = rocksdb::VerifySstFileChecksum(options, rocksdb::EnvOptions{}, file.path);
  const bool has_bad_sector = status.ToString().ends_with("Input/output error");
  if (!status.IsCorruption() && !has_bad_sector) return std::nullopt;
  return "The file " + file.path + " is damaged: " + status.ToString() + ".";
}

result<std::size_t> check_stopped_stores(const std::string& directory, const file_keys& keys) {
  const auto plain = rocksdb::FileSystem::Default();
  const auto env =
      rocksdb::NewCompositeEnv(keys.empty() ? plain : make_encrypted_files(plain, keys));
  if (const auto damage = find_write_ahead_damage(*env, directory + "/log"))
    return problem{code::internal, "The log in " + directory + " is damaged: " + *damage + "."};
  std::size_t count = 0;
  for (const auto* store : {"/log", "/state"}) {
    TRY(tables, list_stopped_tables(directory + store, *env));
    for (const auto& one : tables) {
      if (env->FileExists(one.path).IsNotFound())
        return problem{code::internal, "A store is damaged: " + one.path + " is missing."};
      if (const auto damage = find_table_damage(one)) return problem{code::internal, *damage};
    }
    count += tables.size();
  }
  return count;
}

bool describes_damage(std::string_view failure) {
  return failure.find("Corruption: ") != failure.npos ||
         failure.find(" is damaged: ") != failure.npos;
}

}  // namespace resalehub
