#include "bench/others/purchase_sql.hpp"

#include <initializer_list>

#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

using statements = std::vector<std::string>;

constexpr long event_bytes = 150;  ///< about the mean of `data` in our events of a purchase

statements joined(std::initializer_list<statements> parts) {
  statements all;
  for (const auto& part : parts) all.insert(all.end(), part.begin(), part.end());
  return all;
}

// -- bare SQL -------------------------------------------------------------------------------------

const statements open_cart{"INSERT INTO carts (id, buyer) VALUES ($1, $2)"};
const statements add_lines{
    "INSERT INTO cart_lines SELECT $1, id, 1, price FROM listings WHERE id = ANY ($3)"};
const statements check_out{
    "INSERT INTO checkouts (id, cart, buyer, total) SELECT $1, $1, $2, sum(price * quantity) "
    "FROM cart_lines WHERE cart = $1"};
// The scan of the index locks listings in the order of their ids, so there are no deadlocks.
const statements reserve{
    "UPDATE listings SET held = held + 1 WHERE id = ANY ($3) AND quantity - held - sold >= 1",
    "INSERT INTO holds SELECT $1, listing, quantity FROM cart_lines WHERE cart = $1",
    "UPDATE checkouts SET state = 'reserved' WHERE id = $1"};
const statements pay_and_order{
    "INSERT INTO payments (id, checkout, amount) SELECT id, id, total FROM checkouts WHERE id = $1",
    "INSERT INTO orders (id, checkout, buyer, seller, total) SELECT id, id, buyer, "
    "(SELECT seller FROM listings WHERE id = ($3)[1]), total FROM checkouts WHERE id = $1"};
const statements complete = joined(
    {pay_and_order,
     {"INSERT INTO order_lines SELECT $1, listing, quantity, price FROM cart_lines WHERE cart = $1",
      "DELETE FROM holds WHERE checkout = $1",
      "UPDATE checkouts SET state = 'completed' WHERE id = $1",
      "UPDATE carts SET state = 'ordered' WHERE id = $1",
      "UPDATE listings SET held = held - 1, sold = sold + 1 WHERE id = ANY ($3)"}});
// Keys are random, like those of clients. A repeated one would violate the primary key.
const statements store_keys{
    "INSERT INTO requests SELECT hashint8extended($1, number), '{\"status\":200}' "
    "FROM generate_series(1, 4 + cardinality($3)) AS number"};

statements bare_purchase() {
  return joined({open_cart, add_lines, check_out, reserve, complete, store_keys});
}

/// Needs no cart and no reservation, because everything is one transaction.
const statements sell_at_once =
    joined({{"WITH taken AS (UPDATE listings SET sold = sold + 1 WHERE id = ($3)[1] "
             "AND quantity - held - sold >= 1 RETURNING id, price), "
             "line AS (INSERT INTO order_lines SELECT $1, id, 1, price FROM taken) "
             "INSERT INTO checkouts (id, buyer, total, state) SELECT $1, $2, price, 'completed' "
             "FROM taken"},
            pay_and_order});

// -- our duties -----------------------------------------------------------------------------------

std::string filler(long bytes) { return "repeat('x', " + std::to_string(bytes) + ")"; }

/// `step` is an expression that differs between the requests of a purchase.
statements store_response(const std::string& step, const purchase_duties& duties) {
  return {"INSERT INTO requests VALUES (hashint8extended($1, " + step + "), " +
          filler(duties.response_bytes) + ")"};
}

/// Posts the capture and the sale, each as one row with its entries. The ledger accounts 0 and -1
/// are the provider and the commission.
const statements post_to_ledger{
    "INSERT INTO ledger SELECT id, posting.* FROM orders, LATERAL (VALUES "
    "('capture', now(), ARRAY[0, id], ARRAY[-total, total]), "
    "('sale', now(), ARRAY[id, seller, -1], ARRAY[-total, total - total / 10, total / 10])"
    ") AS posting WHERE id = $1"};

/// Every second event is for the seller.
statements publish_events(const purchase_duties& duties) {
  return {
      "INSERT INTO outbox (account, body) SELECT CASE number % 2 WHEN 0 THEN seller ELSE buyer "
      "END, " +
      filler(event_bytes) + " FROM orders, generate_series(1, " + std::to_string(duties.events) +
      ") AS number WHERE id = $1"};
}

std::string function(const std::string& name, const statements& body) {
  std::string text = "CREATE FUNCTION " + name +
                     "(bigint, int, int[]) RETURNS void LANGUAGE plpgsql AS $body$ BEGIN ";
  for (const auto& statement : body) text += statement + "; ";
  return text + "END $body$;";
}

std::string call(const std::string& name, const std::string& listings = "$3") {
  return "SELECT " + name + "($1, $2, " + listings + ")";
}

}  // namespace

std::string purchase_tables() {
  return "CREATE TABLE listings (id int PRIMARY KEY, seller int NOT NULL, price int NOT NULL, "
         "quantity int NOT NULL, held int NOT NULL DEFAULT 0, sold int NOT NULL DEFAULT 0) "
         "WITH (fillfactor = 30);"
         "CREATE TABLE carts (id bigint PRIMARY KEY, buyer int NOT NULL, "
         "state text NOT NULL DEFAULT 'open') WITH (fillfactor = 50);"
         "CREATE TABLE cart_lines (cart bigint, listing int, quantity int NOT NULL, "
         "price int NOT NULL, PRIMARY KEY (cart, listing));"
         "CREATE TABLE checkouts (id bigint PRIMARY KEY, cart bigint, buyer int NOT NULL, "
         "total bigint NOT NULL, state text NOT NULL DEFAULT 'started') WITH (fillfactor = 50);"
         "CREATE TABLE holds (checkout bigint, listing int, quantity int NOT NULL, "
         "PRIMARY KEY (checkout, listing));"
         "CREATE TABLE payments (id bigint PRIMARY KEY, checkout bigint NOT NULL, "
         "amount bigint NOT NULL, state text NOT NULL DEFAULT 'captured');"
         "CREATE TABLE orders (id bigint PRIMARY KEY, checkout bigint NOT NULL, buyer int NOT "
         "NULL, "
         "seller int NOT NULL, total bigint NOT NULL, state text NOT NULL DEFAULT 'paid');"
         "CREATE TABLE order_lines (placed bigint, listing int, quantity int NOT NULL, "
         "price int NOT NULL, PRIMARY KEY (placed, listing));"
         "CREATE TABLE requests (key bigint PRIMARY KEY, answer text NOT NULL);"
         "CREATE TABLE ledger (source bigint, reason text, posted timestamptz NOT NULL, "
         "accounts bigint[] NOT NULL, amounts bigint[] NOT NULL, PRIMARY KEY (source, reason));"
         "CREATE TABLE outbox (id bigserial, account int NOT NULL, body text NOT NULL);"
         "CREATE TABLE account_events (account int, id bigint, body text NOT NULL, "
         "PRIMARY KEY (account, id));"
         "INSERT INTO listings SELECT number, " +
         std::to_string(shoppers_count) + " + number % " + std::to_string(shop_sellers) +
         ", 4500, 100000000 FROM generate_series(0, " + std::to_string(shop_listings - 1) +
         ") AS number;"
         "ANALYZE listings;";
}

std::string purchase_functions(sql_shape shape, const purchase_duties& duties) {
  const auto respond = [&](const char* step) { return store_response(step, duties); };
  const auto last_duties = joined({post_to_ledger, publish_events(duties), respond("-4")});
  switch (shape) {
    case sql_shape::bare_call: return function("buy_cart", bare_purchase());
    case sql_shape::bare_statements: return {};
    case sql_shape::call_per_request:
      return function("open_cart", joined({open_cart, respond("-1")})) +
             function("add_line", joined({add_lines, respond("($3)[1]")})) +
             function("check_out", joined({check_out, respond("-2")})) +
             function("reserve", joined({reserve, respond("-3")})) +
             function("complete", joined({complete, last_duties}));
    case sql_shape::at_once: return function("buy_at_once", joined({sell_at_once, last_duties}));
  }
  return {};
}

std::vector<std::string> purchase_statements(sql_shape shape, std::size_t lines) {
  if (shape == sql_shape::bare_call) return {call("buy_cart")};
  if (shape == sql_shape::at_once) return {call("buy_at_once")};
  if (shape == sql_shape::bare_statements) return joined({{"BEGIN"}, bare_purchase(), {"COMMIT"}});
  statements calls{call("open_cart")};
  for (std::size_t line = 1; line <= lines; ++line)
    calls.push_back(call("add_line", "ARRAY[($3)[" + std::to_string(line) + "]]"));
  return joined({calls, {call("check_out"), call("reserve"), call("complete")}});
}

}  // namespace resalehub::bench
