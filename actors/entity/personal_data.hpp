#pragma once
/// How an entity takes part in the deletion and the export of an account (docs/rules/privacy.md).
/// It marks the fields of its state, events, rows and timers as `personal<T>`, sets
/// `entity_kind::personal_data`, and defines these functions in its namespace:
///
///   // The people whose data the entity holds. Marked fields belong to the first.
///   std::vector<user_id> data_owners(const state&);
///   // Optional: another owner for everything in an X, or for each personal<T, X>.
///   user_id data_owner(const state&, const X&);
///   // Optional: the rows that the entity has written with `store_row`.
///   std::vector<personal_rows> personal_rows_of(const state&);
///   // Optional: true while the first owner's account must not be deleted.
///   bool has_open_money(const state&);
///   // Optional, for an entity in its owner's slot: the law requires all its data until this time.
///   // The deletion erases it then. If it becomes earlier, see `deletion::repeat_erasure`.
///   instant kept_until(const state&);
///
/// An entity whose id has the slot and the ULID of an account need not store its owner: it returns
/// no `data_owners`, and its `personal_rows_of` takes the account's id as a second argument.
///
/// The emptied events must give the emptied state. So `apply` only copies marked values, unless the
/// entity's decision on `erase_person` clears everything that it has derived from them.

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/entity/ids.hpp"
#include "base/described.hpp"
#include "base/encoding/json.hpp"
#include "base/personal.hpp"
#include "base/time.hpp"

namespace resalehub {

enum class personal_data_use {
  undeclared,
  none,             ///< the kind stores only ids, amounts and states, and is not exported
  exported_fields,  ///< an export has the person's marked fields and rows
  exported_view,    ///< it also has `view_of` for the person, without the others' marked fields
};

/// An entity that has this command gets it before the person's fields are emptied, with itself as
/// the caller and possibly several times. It ends whatever the person has left running. The
/// deletion waits for the deliveries of the decision.
struct erase_person {
  user_id person;
};
RESALEHUB_DESCRIBE(erase_person, person)

/// The rows of one index. personal_fields.hpp has the functions that make this description.
struct personal_rows {
  std::string index;
  std::function<user_id(std::string_view value)> owner_of;
  /// Returns the value with empty personal fields. Without this function the row is erased.
  std::function<std::string(std::string_view value)> emptied = {};
  /// Returns a row as JSON for the export. If it is null, the MessagePack is converted as it is.
  raw_json (*as_json)(std::string_view value) = nullptr;
};

/// Receives the name and the packed value of a marked field that is not empty. Returns true to
/// empty the field.
using personal_field_visitor =
    std::function<bool(const user_id& owner, std::string_view name, std::string_view value)>;

/// The personal data of one loaded entity.
class personal_data_holder {
 public:
  virtual ~personal_data_holder() = default;
  virtual std::vector<user_id> owners() const = 0;
  virtual bool is_money_open() const = 0;
  virtual instant end_of_retention() const = 0;  ///< see `kept_until` above
  virtual bool accepts_erase_person() const = 0;
  /// The result refers to the entity, and must not outlive it.
  virtual std::vector<personal_rows> stored_rows(const user_id& person) const = 0;

  virtual void visit_state(const personal_field_visitor& visitor) = 0;
  /// These two return the encoding of the event or command after the visit.
  virtual std::string visit_event(std::string_view event,
                                  const personal_field_visitor& visitor) const = 0;
  virtual std::string visit_command(std::string_view command,
                                    const personal_field_visitor& visitor) const = 0;
};

/// Returns the index of the entities that hold data of a person and that a scan of the person's
/// slot would not reveal. A row's key is the entity's id as text.
inline std::string holders_index(const user_id& person) { return "holders/" + to_text(person); }

}  // namespace resalehub
