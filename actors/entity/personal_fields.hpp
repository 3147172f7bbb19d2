#pragma once
/// Finds the `personal<T>` fields of a described type and their owners, as personal_data.hpp
/// explains. Only typed_entity.hpp includes it. No code is generated for types without such fields.

#include "actors/entity/personal_data.hpp"
#include "base/check.hpp"
#include "base/encoding/json.hpp"
#include "base/encoding/message_pack.hpp"
#include "base/variant.hpp"

namespace resalehub {

template <class T>
constexpr bool contains_personal();
template <class... Types>
constexpr bool has_personal_member(const member_list<Types...>&) {
  return (contains_personal<Types>() || ...);
}
template <class... Alternative>
constexpr bool has_personal_alternative(std::type_identity<std::variant<Alternative...>>) {
  return (contains_personal<Alternative>() || ...);
}

template <class T>
constexpr bool contains_personal() {
  if constexpr (is_personal<T>) {
    static_assert(!is_optional<typename T::unmarked_type>, "write std::optional<personal<T>>");
    return true;
  } else if constexpr (is_optional<T> || is_sequence<T> || is_map<T>) {
    if constexpr (requires { typename T::key_type; })
      static_assert(!contains_personal<typename T::key_type>(), "mark the whole set or map");
    return contains_personal<typename T::value_type>();
  } else if constexpr (is_pair<T>) {
    return contains_personal<std::remove_const_t<typename T::first_type>>() ||
           contains_personal<typename T::second_type>();
  } else if constexpr (is_variant<T>::value) {
    return has_personal_alternative(std::type_identity<T>{});
  } else if constexpr (is_partial<T>) {
    return contains_personal<typename T::full_struct>();
  } else if constexpr (described_struct<T>) {
    return has_personal_member(declared_members_of<T>);
  } else {
    return false;
  }
}

template <class State>
concept has_data_owners = requires(const State& state) {
  data_owners(state);
};

template <class State>
user_id first_data_owner(const State& state) {
  const auto owners = data_owners(state);
  return owners.empty() ? user_id{} : owners.front();
}

template <class State, class Part>
user_id data_owner_or(const State& state, const Part& part, const user_id& otherwise) {
  if constexpr (requires { data_owner(state, part); }) return data_owner(state, part);
  else return otherwise;
}

template <class State>
struct personal_field_walk {
  const State& state;
  const personal_field_visitor& visitor;

  template <class T>
  void visit(T& value, user_id owner, std::string_view name = {}) const {
    if constexpr (is_personal<T>) {
      if constexpr (!std::is_void_v<typename T::whose>)
        owner = data_owner(state, typename T::whose{});
      const auto bytes = packed(value);
      if (bytes != packed(T{}) && visitor(owner, name, bytes)) value = T{};
    } else if constexpr (!contains_personal<std::remove_const_t<T>>()) {
      return;
    } else if constexpr (is_optional<T>) {
      if (value) visit(*value, owner, name);
    } else if constexpr (is_sequence<T> || is_map<T>) {
      for (auto& one : value) visit(one, owner, name);
    } else if constexpr (is_pair<T>) {
      visit(value.first, owner, name);
      visit(value.second, owner, name);
    } else if constexpr (is_variant<T>::value) {
      const auto visit_held = [&]<class Held>(Held& held) {
        if constexpr (contains_personal<Held>()) this->visit(held, owner, name);
      };
      visit_one(visit_held, value);
    } else if constexpr (is_partial<T>) {
      visit(value.values, owner, name);
    } else {
      owner = data_owner_or(state, value, owner);
      declared_members_of<T>.for_each([&]<class Type>(described_member<Type> member) {
        if constexpr (contains_personal<Type>()) this->visit(member.of(&value), owner, member.name);
      });
    }
  }
};

// -- descriptions of stored rows ------------------------------------------------------------------

/// Describes an index that is erased with the account of `owner`.
inline personal_rows owned_rows(const user_id& owner, std::string index) {
  return {.index = std::move(index), .owner_of = [owner](std::string_view) { return owner; }};
}

/// Like `owned_rows`, for rows of the type `Row` that clients see (base/encoding/format_codec.hpp).
template <class Row>
personal_rows owned_rows(const user_id& owner, std::string index) {
  auto rows = owned_rows(owner, std::move(index));
  rows.as_json = json_of_any_format<Row>;
  return rows;
}

/// Describes an index of packed rows, each of which is erased with the account of its `data_owner`.
template <class Row, class State>
personal_rows erased_rows(const State& state, std::string index) {
  return {.index = std::move(index), .owner_of = [&state](std::string_view value) {
            return data_owner(state, decode_packed<Row>(value).value());
          }};
}

/// Describes an index of rows that clients see. When the account of a row's `data_owner` is erased,
/// the row stays in its encoding, with empty personal fields.
template <class Row, class State>
personal_rows emptied_rows(const State& state, std::string index) {
  const auto owner_of = [&state](std::string_view value) {
    return data_owner(state, decode_any_format<Row>(value).value());
  };
  const auto emptied = [&state](std::string_view value) {
    auto row = decode_any_format<Row>(value).value();
    const personal_field_visitor every_field = [](const auto&...) { return true; };
    personal_field_walk<State>{state, every_field}.visit(row, {});
    return is_json_object(value) ? to_json(row) : packed(row);
  };
  return {std::move(index), owner_of, emptied, json_of_any_format<Row>};
}

// -- an entity ------------------------------------------------------------------------------------

template <class State, class Command, class Event>
class typed_personal_data final : public personal_data_holder {
 public:
  explicit typed_personal_data(State& state) : state_(state) {}

  std::vector<user_id> owners() const override { return data_owners(state_); }
  bool is_money_open() const override {
    if constexpr (requires { has_open_money(state_); }) return has_open_money(state_);
    else return false;
  }
  instant end_of_retention() const override {
    if constexpr (requires { kept_until(state_); }) return kept_until(state_);
    else return {};
  }
  bool accepts_erase_person() const override {
    return boost::mp11::mp_contains<Command, erase_person>::value;
  }
  std::vector<personal_rows> stored_rows([[maybe_unused]] const user_id& person) const override {
    if constexpr (requires { personal_rows_of(state_); }) return personal_rows_of(state_);
    else if constexpr (requires { personal_rows_of(state_, person); })
      return personal_rows_of(state_, person);
    else return {};
  }

  void visit_state(const personal_field_visitor& visitor) override { visit(state_, visitor); }
  std::string visit_event(std::string_view event,
                          const personal_field_visitor& visitor) const override {
    return visit_packed<Event>(event, visitor);
  }
  std::string visit_command(std::string_view command,
                            const personal_field_visitor& visitor) const override {
    return visit_packed<Command>(command, visitor);
  }

 private:
  template <class T>
  void visit(T& value, const personal_field_visitor& visitor) const {
    personal_field_walk<State>{state_, visitor}.visit(value, first_data_owner(state_));
  }
  template <class T>
  std::string visit_packed(std::string_view bytes, const personal_field_visitor& visitor) const {
    auto value = decode_packed<T>(bytes).value();
    visit(value, visitor);
    return packed(value);
  }

  State& state_;
};

}  // namespace resalehub
