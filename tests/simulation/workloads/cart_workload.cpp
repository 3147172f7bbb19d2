// The workload "carts": several clients change the same cart, as devices of one user do. Checks
// that each acknowledged line exists exactly once with the right quantity, and that the version
// counts the changes.

#include <map>
#include <set>

#include "actors/trade/cart.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {

namespace {

constexpr std::uint32_t carts_max = 2;
constexpr std::uint32_t items_per_client = 8;

class cart_workload final : public client_workload {
 public:
  explicit cart_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "carts", .pause_ms = 120, .actions_max = 120}) {
    for (std::uint32_t n = 0; n < carts_max; ++n) {
      one_cart made;
      made.owner = user_id{static_cast<slot_number>(random_.below(slots_max)),
                           derive_ulid("cart owner", std::to_string(n))};
      made.id = cart_id{made.owner.slot, derive_ulid("cart", std::to_string(n))};
      carts_.push_back(std::move(made));
    }
  }

  void start() override {
    for (auto& one : carts_)
      send(command_of<cart::command>(one.id, one.owner, cart::open{euro}, "open"),
           [this, &one](const client_response& response) {
             if (response && *response) ++opened_, one.versions.insert((*response)->version);
             if (opened_ == carts_max) client_workload::start();
           },
           {.timeout_ms = 300'000});
  }

  void check() override {
    if (opened_ < carts_max) return report_violation("L2", "a cart does not open");
    for (const auto& one : carts_)
      for (machine_number at = 1; at <= cluster_.machines(); ++at)
        if (!cluster_.first_violation()) check_cart(one, at);
  }

 private:
  struct one_cart {
    cart_id id;
    user_id owner;
    std::set<std::uint64_t> versions;  ///< of the acknowledged changes
    std::uint64_t unknown = 0;         ///< changes without a response: they may have taken effect
  };
  /// An item that only one client adds to the cart and removes.
  struct cart_item {
    listing_id id;
    std::int64_t quantity = 0;  ///< 0: not in the cart
    std::string line;
    std::optional<std::int64_t> or_quantity;  ///< also possible, after a change without a response
  };
  struct change {
    cart::command command;
    std::int64_t quantity_after = 0;
    std::optional<std::uint64_t> expected;
    std::uint64_t newest = 0;  ///< the highest known version when the change was sent
  };

  one_cart& cart_of(std::uint32_t client) { return carts_[client % carts_max]; }

  cart_item& item_of(std::uint32_t client) {
    const auto which = random_.below(items_per_client);
    auto& out = items_[{client, which}];
    const auto name = std::to_string(client) + "/" + std::to_string(which);
    out.id = listing_id{static_cast<slot_number>(which), derive_ulid("cart thing", name)};
    return out;
  }

  listing::quote quote_of(const cart_item& what) const {
    const user_id seller{7, derive_ulid("cart seller")};
    return {what.id, seller, "a thing", {1000, euro}, 100'000, listing::sale_status::on_sale, 1};
  }

  /// Draws a command that certainly changes the cart, so that it makes a new version.
  change some_change(const cart_item& what) {
    const auto dice = random_.below(100);
    if (what.quantity == 0 || (dice < 40 && what.quantity < 900)) {
      const auto more = random_.between(1, 5);
      return {cart::add_item{quote_of(what), more}, what.quantity + more, {}, 0};
    }
    const auto line = *cart::parse_line_number(what.line);
    if (dice < 70) {
      const auto other = what.quantity % 900 + random_.between(1, 9);
      return {cart::set_quantity{line, other}, other, {}, 0};
    }
    return {cart::remove_item{line}, 0, {}, 0};
  }

  void act(std::uint32_t client) override {
    auto& what = item_of(client);
    if (what.or_quantity) return schedule_next(client);
    auto& target = cart_of(client);
    auto made = some_change(what);
    made.newest = *target.versions.rbegin();
    if (random_.chance(250'000)) made.expected = made.newest;
    auto request = command_of<cart::command>(target.id, target.owner, made.command, fresh_key());
    request.expected_version = made.expected;
    send(std::move(request), [this, client, &what, made](const client_response& response) {
      record_response(cart_of(client), what, made, response);
      schedule_next(client);
    });
  }

  void record_response(one_cart& target, cart_item& what, const change& made,
                       const client_response& response) {
    if (!response) {
      ++target.unknown;
      what.or_quantity = made.quantity_after;
      return;
    }
    if (refused_with(response, code::version_conflict) && made.expected) return;
    if (!*response)
      return report_violation("A1", "a cart's change was " + describe_outcome(response));
    const auto version = (*response)->version;
    if (version <= made.newest || !target.versions.insert(version).second)
      return report_violation("cart version", "a change made version " + std::to_string(version) +
                                                  ", known before was " +
                                                  std::to_string(made.newest));
    if (made.expected && version != *made.expected + 1)
      return report_violation("cart version", "a change of version " +
                                                  std::to_string(*made.expected) + " made " +
                                                  std::to_string(version));
    const auto view = decode_any_format<cart::view>((*response)->bytes);
    if (!view) return report_violation("A1", "a cart was answered with " + (*response)->bytes);
    what.quantity = made.quantity_after;
    for (const auto& line : view->lines)
      if (line.item.listing_id == what.id) what.line = line.id;
    const auto there = quantity_of(*view, what.id);
    if (there != made.quantity_after)
      report_violation("cart line", "a change to " + std::to_string(made.quantity_after) +
                                        " was answered with " + std::to_string(there));
  }

  /// The quantity of an item. A second line for the same item, which is a bug, makes it far too
  /// large.
  template <class Cart>
  static std::int64_t quantity_of(const Cart& target, const listing_id& what) {
    std::int64_t sum = 0;
    for (const auto& line : target.lines)
      if (line.item.listing_id == what) sum += sum == 0 ? line.item.quantity : 1'000'000;
    return sum;
  }

  void check_cart(const one_cart& one, machine_number at) {
    const auto response =
        response_of(at, query_of<cart::query>(one.id, one.owner, cart::read_contents{}));
    cart::contents there;
    if (!response || !*response || !unpack((*response)->bytes, there))
      return report_violation("L2", "a cart cannot be read: " + describe_outcome(response));
    const auto changes = one.versions.size();
    if (there.version < changes || there.version > changes + one.unknown)
      return report_violation("cart version",
                              std::to_string(changes) + " changes were acknowledged, " +
                                  std::to_string(one.unknown) + " more are possible, but it has" +
                                  " version " + std::to_string(there.version));
    std::size_t lines = 0;
    for (const auto& [whose, what] : items_) {
      if (&cart_of(whose.first) != &one) continue;
      const auto quantity = quantity_of(there, what.id);
      lines += quantity != 0;
      if (quantity != what.quantity && quantity != what.or_quantity)
        return report_violation("cart line", "a line has " + std::to_string(quantity) + ", not " +
                                                 std::to_string(what.quantity));
    }
    if (lines != there.lines.size())
      report_violation("cart line", "there are lines that no client added");
  }

  std::vector<one_cart> carts_;
  std::map<std::pair<std::uint32_t, std::uint64_t>, cart_item> items_;
  std::uint32_t opened_ = 0;
};

}  // namespace

std::unique_ptr<workload> make_cart_workload(simulated_cluster& cluster) {
  return std::make_unique<cart_workload>(cluster);
}

}  // namespace resalehub::simulation
