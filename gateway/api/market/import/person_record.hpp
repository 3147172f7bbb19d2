#pragma once
/// The record `person` of a market file (record.hpp), which becomes an account. A person whose
/// address an account here has verified becomes that account.

#include "actors/accounts/user/user.hpp"
#include "gateway/api/market/import/record.hpp"

namespace resalehub::market_import {

enum class person_status : std::uint8_t { active, suspended, banned, deleted };
BOOST_DESCRIBE_ENUM(person_status, active, suspended, banned, deleted)

struct session_record {
  std::uint64_t number = 0;
  std::uint64_t generation = 0;
  instant started_at{};
  instant refreshed_at{};
};
RESALEHUB_DESCRIBE(session_record, number, generation, started_at, refreshed_at)

struct person_record {
  std::string type = "person";
  old_id id{};
  /// These two are required unless the person is deleted.
  std::optional<text<1, 254, text_form::secret>> email{};
  std::optional<text<1, 400, text_form::secret>> display_name{};  ///< checked like `user::profile`
  std::optional<bool> email_verified{};
  std::optional<text<1, 400, text_form::secret>> password_hash{};
  std::optional<instant> created_at{};
  std::optional<person_status> status{};
  std::optional<user::language_tag> locale{};
  std::optional<user::time_zone_name> time_zone{};
  std::optional<bool> seller{};
  std::optional<user::declaration_body> seller_declaration{};
  std::optional<std::vector<user::address>> addresses{};
  std::optional<text<1, 2000>> avatar{};  ///< a path or a URL
  /// The operator accepts that the person becomes an account here in spite of a warning.
  std::optional<bool> allow_join{};
  /// Only a file with own ids may have the rest.
  std::optional<std::uint64_t> version{};
  std::optional<cart_id> open_cart{};
  std::optional<std::vector<session_record>> sessions{};
  std::optional<std::uint64_t> sessions_started{};
};
RESALEHUB_DESCRIBE(person_record, type, id, email, display_name, email_verified, password_hash,
                   created_at, status, locale, time_zone, seller, seller_declaration, addresses,
                   avatar, version, open_cart, sessions, sessions_started, allow_join)

/// The facts for the records that refer to a person. They describe the account if it exists, so a
/// person who was erased after an earlier run is deleted.
struct person_facts {
  person_status status = person_status::active;
  bool is_seller = false;

  bool is_deleted() const { return status == person_status::deleted; }
};
RESALEHUB_DESCRIBE(person_facts, status, is_seller)

/// The outline must refer to this person.
person_facts facts_of_person(const record_context& context, const old_id& person);

/// Refuses a time before 1970, or more than a day in the future.
std::optional<problem> check_past_time(const record_context& context, std::string pointer,
                                       std::optional<instant> time);
/// Refuses a member that only a file with own ids may have.
std::optional<problem> check_own_member(const record_context& context, std::string pointer,
                                        bool is_set);

record_outline outline_of(const person_record& record);
task<result<record_identity>> check_record(const record_context& context,
                                           const person_record& record);
task<result<adoption>> adopt_record(const record_context& context, const person_record& record);

}  // namespace resalehub::market_import
