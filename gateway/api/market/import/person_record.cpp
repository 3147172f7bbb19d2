#include "gateway/api/market/import/person_record.hpp"

#include "actors/accounts/email_claim.hpp"
#include "actors/market/active_settings.hpp"
#include "gateway/auth/password_formats.hpp"
#include "gateway/messages/message_values.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub::market_import {
namespace {

/// A migrated market also keeps the hashes that this node's options of Argon2 produce. More memory
/// could end the node. More passes only delay the other costly hashes.
password_cost_limits own_hash_limits(const gateway_services& shared) {
  const auto& ours = shared.options.passwords;
  password_cost_limits limits;
  limits.argon2_memory_kib = std::max(limits.argon2_memory_kib, ours.memory_kib);
  limits.argon2_work_kib = std::max(limits.argon2_work_kib, ours.memory_kib * ours.passes);
  return limits;
}

problem person_problem(std::string pointer, std::string sentence) {
  return invalid_field(std::move(pointer), code::validation_failed, std::move(sentence));
}

bool is_deleted_person(const person_record& record) {
  return record.status == person_status::deleted;
}

// -- the account that a record describes ----------------------------------------------------------

result<user::profile> profile_of_person(const record_context& context,
                                        const person_record& record) {
  if (!record.email) return person_problem("/email", "is required unless the person is deleted");
  if (!record.display_name)
    return person_problem("/display_name", "is required unless the person is deleted");
  TRY(email, email_claim::normalize_email(record.email->value));
  user::profile profile{.email = email,
                        .display_name = record.display_name->value,
                        .locale = record.locale};
  using name_text = decltype(profile.display_name);
  if (!context.has_own_ids())
    if (const auto bad = validate_text(profile.display_name.value, name_text::min, name_text::max,
                                       name_text::form))
      return invalid_field("/display_name", bad->code, bad->detail);
  TRY_VOID(user::check_locale(record.locale));
  if (record.time_zone && !is_time_zone(record.time_zone->value))
    return person_problem("/time_zone", "must be a time zone such as Europe/Paris");
  if (record.time_zone) profile.time_zone = *record.time_zone;
  return profile;
}

std::optional<problem> add_postal_addresses(const std::vector<user::address>& all,
                                            user::old_account& account) {
  if (all.size() > user::addresses_max)
    return person_problem("/addresses",
                          "may have at most " + std::to_string(user::addresses_max) + " entries");
  for (std::size_t n = 0; n < all.size(); ++n) {
    TRY_VOID(user::check_address(all[n], "/addresses/" + std::to_string(n)));
    account.addresses.emplace("imported-" + std::to_string(n), all[n]);
  }
  return std::nullopt;
}

std::optional<problem> add_migrated_members(const record_context& context,
                                            const person_record& record,
                                            user::old_account& account) {
  TRY_VOID(check_own_member(context, "/version", record.version.has_value()));
  TRY_VOID(check_own_member(context, "/open_cart", record.open_cart.has_value()));
  TRY_VOID(check_own_member(context, "/sessions", record.sessions.has_value()));
  TRY_VOID(check_own_member(context, "/sessions_started", record.sessions_started.has_value()));
  account.cart = record.open_cart;
  account.sessions_started = record.sessions_started.value_or(0);
  if (!record.sessions) return std::nullopt;
  if (record.sessions->size() > user::sessions_max)
    return person_problem("/sessions",
                          "may have at most " + std::to_string(user::sessions_max) + " entries");
  for (const auto& one : *record.sessions) {
    if (one.number == 0 || one.number > account.sessions_started)
      return person_problem("/sessions", "must have numbers from 1 to sessions_started");
    account.sessions[one.number] = {.generation = one.generation,
                                    .started_at = one.started_at,
                                    .refreshed_at = one.refreshed_at,
                                    .user_agent = {}};
  }
  if (account.standing == account_standing::banned) account.sessions.clear();
  return std::nullopt;
}

result<user::old_account> account_of_person(const record_context& context,
                                            const person_record& record) {
  TRY(profile, profile_of_person(context, record));
  TRY_VOID(check_past_time(context, "/created_at", record.created_at));
  user::old_account account{
      .profile = std::move(profile),
      .created_at = record.created_at.value_or(context.request.services().now()),
      .is_email_verified = record.email_verified.value_or(false),
      .is_seller = record.seller.value_or(record.seller_declaration.has_value()),
      .declaration = record.seller_declaration};
  if (record.status == person_status::suspended) account.standing = account_standing::suspended;
  if (record.status == person_status::banned) account.standing = account_standing::banned;
  if (record.password_hash) {
    const auto limits = context.has_own_ids() ? own_hash_limits(context.request.services())
                                              : password_cost_limits{};
    const auto hash = normalize_password_hash(record.password_hash->value, limits);
    if (!hash) return person_problem("/password_hash", hash.problem().detail);
    account.password_hash = *hash;
  }
  if (record.seller_declaration) {
    if (auto bad = user::check_declaration(*record.seller_declaration)) {
      for (auto& field : bad->errors) field.pointer.insert(0, "/seller_declaration");
      return *std::move(bad);
    }
  }
  if (record.addresses) TRY_VOID(add_postal_addresses(*record.addresses, account));
  TRY_VOID(add_migrated_members(context, record, account));
  return account;
}

// -- the accounts that exist ----------------------------------------------------------------------

result<user_id> derive_person_id(const record_context& context, const person_record& record) {
  return context.new_id<user_id>(record.id, context.new_slot(record.id));
}

problem taken_address_problem(std::string sentence) {
  return invalid_field("/email", code::already_exists, std::move(sentence));
}

std::string facts_of_account(const user::adoption_status& account) {
  person_facts facts{.is_seller = account.is_seller};
  if (account.standing == account_standing::suspended) facts.status = person_status::suspended;
  if (account.standing == account_standing::banned) facts.status = person_status::banned;
  if (account.phase == user::phase::anonymized) facts.status = person_status::deleted;
  return packed(facts);
}

/// An account that exists keeps its standing, so a stricter one of the record is lost.
void warn_of_lost_standing(account_standing of_record, const user::adoption_status& account,
                           record_identity& identity) {
  if (account.phase == user::phase::anonymized || of_record <= account.standing) return;
  identity.warnings.push_back({"/status", code::already_exists,
                               "is " + std::string{name_of(of_record)} + ", but the account " +
                                   to_text(identity.id) + " here is not, and keeps its standing"});
}

/// The warnings about a new join are errors unless the record allows it.
std::optional<problem> check_join(const person_record& record,
                                  std::vector<field_problem> warnings) {
  if (warnings.empty() || record.allow_join.value_or(false)) return std::nullopt;
  problem refusal{code::already_exists, "The person is not joined to the account here."};
  for (auto& one : warnings) one.detail += ": change the address, or set allow_join";
  refusal.errors = std::move(warnings);
  return refusal;
}

/// Returns the account that has the address; none if it is free.
task<result<user_id>> find_owner_of_address(const request_context& request,
                                            const std::string& email) {
  auto query = request.gateway_request_to(email_claim::derive_id(email, request.parts()),
                                          email_claim::read_owner{});
  const auto owner = co_await request.call(std::move(query));
  if (owner) co_return owner->user_id;
  if (owner.problem().code == code::not_found) co_return user_id{};
  co_return owner.problem();
}

task<result<adoption>> send_person_adoption(const request_context& request,
                                            request_envelope command) {
  const auto response = co_await request.send(std::move(command));
  if (response) co_return response->created ? adoption::created : adoption::unchanged;
  if (response.problem().code != code::already_exists) co_return response.problem();
  co_return taken_address_problem("was taken by another account during the import");
}

}  // namespace

person_facts facts_of_person(const record_context& context, const old_id& person) {
  person_facts facts;
  if (const auto* found = context.find(record_type::person, person))
    (void)unpack(found->facts, facts);
  return facts;
}

std::optional<problem> check_past_time(const record_context& context, std::string pointer,
                                       std::optional<instant> time) {
  if (!time || context.has_own_ids()) return std::nullopt;
  if (*time >= instant{} && *time <= context.request.services().now() + std::chrono::days{1})
    return std::nullopt;
  return invalid_field(std::move(pointer), code::out_of_range, "must be between 1970 and now");
}

std::optional<problem> check_own_member(const record_context& context, std::string pointer,
                                        bool is_set) {
  if (!is_set || context.has_own_ids()) return std::nullopt;
  return person_problem(std::move(pointer), "is allowed only in a file with own_ids");
}

record_outline outline_of(const person_record& record) {
  record_outline outline{.id = record.id.value};
  if (record.avatar && !is_deleted_person(record))
    outline.attachments.push_back({.pointer = "/avatar", .location = record.avatar->value});
  return outline;
}

task<result<record_identity>> check_record(const record_context& context,
                                           const person_record& record) {
  const auto& request = context.request;
  CO_TRY(id, derive_person_id(context, record));
  record_identity identity{.id = id, .needs_attachments = false};
  user::adoption_status planned{.phase = user::phase::anonymized};
  std::string email;
  if (!is_deleted_person(record)) {
    CO_TRY(account, account_of_person(context, record));
    email = account.profile.email.value;
    identity.unique_values = {{.pointer = "/email", .value = email, .noun = "e-mail address"}};
    planned = {.is_seller = account.is_seller, .standing = account.standing};
  }
  CO_TRY(own, co_await request.call(id, user::read_adoption{}));
  if (own.phase != user::phase::absent) {
    identity.facts = facts_of_account(own);
    warn_of_lost_standing(planned.standing, own, identity);
    co_return identity;
  }
  auto other = own.merged_into.value_or(user_id{});
  if (other.is_none() && !email.empty()) {
    CO_TRY(owner, co_await find_owner_of_address(request, email));
    if (owner != id) other = owner;
  }
  if (other.is_none()) {
    identity.facts = facts_of_account(planned);
    identity.needs_attachments = true;
    co_return identity;
  }
  if (context.has_own_ids()) co_return taken_address_problem("belongs to another account");
  CO_TRY(existing, co_await request.call(other, user::read_adoption{}));
  // Anybody could have signed up with the address, and would get this person's history.
  if (!own.merged_into && !existing.is_email_verified)
    co_return taken_address_problem(
        "belongs to an account here that has not verified it: verify the address, or erase that "
        "account");
  identity.id = other;
  identity.facts = facts_of_account(existing);
  warn_of_lost_standing(planned.standing, existing, identity);
  if (own.merged_into) co_return identity;
  // In the old market, too, anybody could have signed up with the address.
  if (!record.email_verified.value_or(false))
    identity.warnings.push_back({"/email_verified", code::already_exists,
                                 "is not true, but the account " + to_text(other) +
                                     " here has this address, and gets this person's history"});
  CO_TRY_VOID(check_join(record, identity.warnings));
  co_return identity;
}

task<result<adoption>> adopt_record(const record_context& context, const person_record& record) {
  const auto& request = context.request;
  CO_TRY(id, derive_person_id(context, record));
  request_envelope command;
  if (const user_id existing{context.links.id}; existing != id) {
    if (record.seller.value_or(false))
      CO_TRY_VOID(co_await request.call(existing, user::adopt_seller{}));
    command = request.request_to(id, user::adopt_into{existing});
  } else if (is_deleted_person(record)) {
    command = request.request_to(id, user::adopt_deleted{});
  } else {
    CO_TRY(account, account_of_person(context, record));
    if (const auto& pictures = context.links.attachments; !pictures.empty())
      account.avatar = id_from_text<picture_id>(pictures.front());
    const user::adopt whole{.account = std::move(account), .version = record.version.value_or(0)};
    command = request.request_to(id, whole);
  }
  co_return co_await send_person_adoption(request, std::move(command));
}

}  // namespace resalehub::market_import
