#include "gateway/api/catalog/imports/shop_exports.hpp"

#include "base/text.hpp"
#include "gateway/api/catalog/imports/csv.hpp"
#include "gateway/api/catalog/imports/html_text.hpp"
#include "gateway/api/catalog/imports/sheet.hpp"

namespace resalehub::listing_files {
namespace {

/// Shopify has an older and a newer set of names.
constexpr other_words shopify_columns[] = {
    {"@handle", "Handle|URL handle"},
    {"description", "Body (HTML)"},
    {"category", "Product Category|Type"},
    {"condition", "Google Shopping / Condition"},
    {"price", "Variant Price"},
    {"quantity", "Variant Inventory Qty|Inventory quantity"},
    {"@tracker", "Variant Inventory Tracker|Inventory tracker"},
    {"@published", "Published|Published on online store"},
    {"@options", "Option1 Value|Option2 Value|Option3 Value"},
    {"sku", "Variant SKU"},
    {"pictures", "Image Src|Product image URL"},
    {"@variant_picture", "Variant Image|Variant image URL"}};

/// WooCommerce writes the header in the language of its owner. A sale price is read only in the
/// languages in which we know the columns for its dates.
constexpr other_words woocommerce_columns[] = {
    {"@number", "ID"},
    {"@type", "Type|Typ|Tipo"},
    {"@parent", "Parent|Übergeordnetes Produkt|Superior"},
    {"sku", "UGS"},
    {"@published", "Published|Veröffentlicht|Publié|Publicado"},
    {"@summary", "Short description|Kurzbeschreibung|Description courte|Descripción corta"},
    {"@in_stock", "In stock?|Vorrätig?|¿En inventario?|En stock ?"},
    {"quantity", "Lager|Inventario"},
    {"price", "Regular price|Regulärer Preis|Tarif régulier|Precio normal"},
    {"@sale_price", "Sale price|Angebotspreis"},
    {"@sale_start", "Date sale price starts|Datum, an dem Angebotspreis beginnt"},
    {"@sale_end", "Date sale price ends|Datum, an dem Angebotspreis endet"},
    {"category", "Categorías"}};

/// For the report of active listings, and for the templates that sellers upload.
constexpr other_words ebay_columns[] = {{"@number", "Item number|ItemID"},
                                        {"@relationship", "Relationship"},
                                        {"@options", "Variation details|Relationship details"},
                                        {"@format", "Format"},
                                        {"@action", "Action"},
                                        {"sku", "Custom label (SKU)|CustomLabel"},
                                        {"category", "eBay category 1 name|Category name"},
                                        {"condition", "Condition ID"},
                                        {"price", "Current price|Start price"},
                                        {"@other_price", "Start price|Price"},
                                        {"quantity", "Available quantity"},
                                        {"pictures", "Item photo URL|PicURL"}};

constexpr other_words ebay_conditions[] = {{"new", "1000"},
                                           {"like_new", "1500|2000|2010|2750|2990"},
                                           {"good", "1750|2020|2030|2500|3000|4000|5000"},
                                           {"fair", "3010|6000"},
                                           {"poor", "7000"}};

/// Gives variants the cells of their product, and counts the copied bytes.
class variant_filler {
 public:
  bool is_over_limit() const { return copied_bytes_ > copied_bytes_max; }

  void fill(file_line& variant, const file_line& product,
            std::initializer_list<const char*> columns) {
    if (!variant.refusal) variant.refusal = product.refusal;
    for (const auto* column : columns)
      if (const auto text = product.cell(column); !text.empty() && may_copy(text))
        variant.cells.emplace(column, text);
  }

  /// The variant's own pictures stay first.
  void add_pictures(file_line& variant, std::string_view pictures) {
    if (!pictures.empty() && may_copy(pictures))
      variant.cells["pictures"].append("\n").append(pictures);
  }

 private:
  static constexpr std::size_t copied_bytes_max = 8 << 20;

  bool may_copy(std::string_view text) {
    copied_bytes_ += text.size();
    return !is_over_limit();
  }

  std::size_t copied_bytes_ = 0;
};

void set_cell(file_line& line, const std::string& column, std::string text) {
  if (text.empty()) line.cells.erase(column);
  else line.cells[column] = std::move(text);
}

void add_options_to_title(file_line& line) {
  if (line.cells.contains("title") && line.cells.contains("@options"))
    line.cells["title"] += " – " + csv::replace_all(line.cell("@options"), "\n", ", ");
}

bool says_yes(std::string_view cell) {
  const auto is_yes = csv::read_yes_or_no(cell);
  return is_yes && *is_yes;
}

void note_unless_published(file_line& line) {
  if (line.cells.contains("@published") && !says_yes(line.cell("@published")))
    line.add_note(note_kind::kept_as_draft, "it is not published in the other shop");
}

/// A shop that takes orders without stock counts below zero.
bool has_no_stock(const file_line& line) {
  auto cell = line.cell("quantity");
  if (cell.starts_with('\'')) cell.remove_prefix(1);  // both shops escape a minus sign
  const auto quantity = csv::read_decimal(cell, 0);
  return quantity && *quantity <= 0;
}

// -- Shopify: the rows of a product share a handle, and only the first one has its texts ----------

void add_shopify_product(std::vector<file_line> rows, bool knows_tracking, variant_filler& filler,
                         std::vector<file_line>& items) {
  std::string pictures;
  for (const auto& row : rows) pictures.append(row.cell("pictures")).append("\n");
  const auto product = rows.front();
  std::erase_if(rows, [](const file_line& row) {  // those that only add a picture
    return !row.refusal && !row.cells.contains("title") && !row.cells.contains("price") &&
           !row.cells.contains("@options");
  });
  for (auto& row : rows) {
    filler.fill(row, product,
                {"title", "description", "category", "condition", "status", "@published"});
    row.cells.emplace("sku", row.cell("@handle"));
    if (rows.size() > 1) add_options_to_title(row);
    set_cell(row, "pictures", std::string{row.cell("@variant_picture")});
    filler.add_pictures(row, trimmed(pictures, "\n"));
    note_unless_published(row);
    if (has_no_stock(row) && knows_tracking && !row.cells.contains("@tracker")) {
      row.cells.erase("quantity");
      row.add_note(note_kind::kept_as_draft, "its quantity is 0, but Shopify does not track it");
    }
    items.push_back(std::move(row));
  }
}

std::vector<file_line> shopify_items(std::vector<file_line> rows, bool knows_tracking,
                                     variant_filler& filler) {
  std::map<std::string, std::vector<file_line>> products;
  for (auto& row : rows) {
    const auto handle = row.cells.contains("@handle") ? std::string{row.cell("@handle")}
                                                      : '#' + std::to_string(row.number);
    products[handle].push_back(std::move(row));
  }
  std::vector<file_line> items;
  for (auto& [handle, own] : products)
    add_shopify_product(std::move(own), knows_tracking, filler, items);
  std::ranges::sort(items, {}, &file_line::number);
  return items;
}

// -- WooCommerce: a variation names its product by "id:<number>" or by the SKU --------------------

void read_woocommerce_cells(file_line& row) {
  const auto* description = row.cells.contains("description") ? "description" : "@summary";
  set_cell(row, "description", html_to_text(csv::replace_all(row.cell(description), "\\n", "\n")));
  if (row.cells.contains("@sale_price") && !row.cells.contains("@sale_start") &&
      !row.cells.contains("@sale_end"))
    row.cells["price"] = row.cell("@sale_price");
  if (row.cell("quantity") == "parent") row.cells.erase("quantity");
  const auto categories = csv::replace_all(row.cell("category"), "\\,", " ");
  set_cell(row, "category", categories.substr(0, categories.find(',')));
}

std::vector<file_line> woocommerce_items(std::vector<file_line> rows, variant_filler& filler) {
  std::map<std::string, const file_line*, std::less<>> products;
  for (auto& row : rows) {
    read_woocommerce_cells(row);
    if (!row.cell("@type").starts_with("variable")) continue;
    products["id:" + std::string{row.cell("@number")}] = &row;
    if (row.cells.contains("sku")) products[row.cells["sku"]] = &row;
  }
  std::set<std::uint32_t> with_variations;
  for (auto& row : rows) {
    const auto type = row.cell("@type");
    if (type.starts_with("grouped") || type.starts_with("external"))
      row.add_note(note_kind::no_item, "it only refers to other products");
    if (const auto found = products.find(row.cell("@parent"));
        found != products.end() && type.starts_with("variation")) {
      const auto& product = *found->second;
      with_variations.insert(product.number);
      filler.fill(row, product, {"title", "description", "category", "condition"});
      filler.add_pictures(row, product.cell("pictures"));
      if (product.cells.contains("@published") && !says_yes(product.cell("@published")))
        row.cells["@published"] = "no";
    }
    note_unless_published(row);
    if (row.cell("@in_stock") == "0") row.add_note(note_kind::sold, "it is not in stock");
  }
  std::erase_if(rows, [&](const file_line& row) { return with_variations.contains(row.number); });
  for (auto& row : rows) {
    if (row.cell("@type").starts_with("variable"))
      row.add_note(note_kind::no_item, "the file has no variation of this product");
    row.cells.emplace("sku", row.cell("@number"));
  }
  return rows;
}

// -- eBay: the variations of a listing follow it --------------------------------------------------

void read_ebay_cells(file_line& row) {
  static const auto conditions = meanings_of(ebay_conditions);
  // A template has "3000" or "3000-Used".
  const auto condition = row.cell("condition");
  const auto known = std::ranges::find(conditions, condition.substr(0, condition.find('-')),
                                       &word_meaning::folded);
  if (known != conditions.end()) row.cells["condition"] = known->ours;
  if (row.cells.contains("@other_price")) row.cells.emplace("price", row.cell("@other_price"));
  // The pictures of a variation are written as "Red=https://...".
  const auto pictures = row.cell("pictures");
  if (const auto equals = pictures.find("=http"); equals < pictures.find("://"))
    set_cell(row, "pictures", std::string{pictures.substr(equals + 1)});
  const auto options = csv::replace_all(row.cell("@options"), "|", "\n");  // "Size=M|Colour=Red"
  set_cell(row, "@options", csv::replace_all(options, "=", " "));
}

bool is_ebay_variation(const file_line& row, const file_line& product) {
  if (!row.cells.contains("@options") || !product.cells.contains("@options")) return false;
  if (row.cells.contains("@number")) return row.cell("@number") == product.cell("@number");
  // The row of a listing has all values of an option, separated by semicolons.
  return fold_name(row.cell("@relationship")) == "variation" &&
         row.cell("@options").find(';') == std::string_view::npos;
}

void note_ebay_state(file_line& row) {
  const auto action = fold_name(row.cell("@action"));
  if (action == "end" || action == "delete") row.add_note(note_kind::sold, "it has ended on eBay");
  if (action == "draft") row.add_note(note_kind::kept_as_draft, "it is a draft on eBay");
  if (fold_name(row.cell("@format")) == "auction")
    row.add_note(note_kind::kept_as_draft, "it is an auction, so its price is only a bid");
}

std::vector<file_line> ebay_items(std::vector<file_line> rows, const std::string& currency,
                                  variant_filler& filler) {
  std::vector<file_line> items;
  file_line product;
  for (auto& row : rows) {
    if (row.cell("@action").starts_with("#INFO")) continue;
    read_ebay_cells(row);
    if (!is_ebay_variation(row, product)) {
      product = row;
    } else {
      if (items.back().number == product.number) items.pop_back();
      filler.fill(row, product,
                  {"title", "description", "category", "condition", "currency", "price", "place",
                   "country", "@number", "@action", "@format"});
      filler.add_pictures(row, product.cell("pictures"));
      add_options_to_title(row);
    }
    if (!currency.empty()) row.cells.emplace("currency", currency);
    row.cells.emplace("sku", row.cell("@number"));
    note_ebay_state(row);
    items.push_back(std::move(row));
  }
  return items;
}

/// eBay's first column is named like "*Action(SiteID=UK|Country=GB|Currency=GBP|Version=1193)".
shop_export ebay_export(const std::vector<std::string>& header) {
  constexpr std::string_view key = "Currency=";
  shop_export out{.origin = file_origin::ebay, .column_names = meanings_of(ebay_columns)};
  for (const auto& name : header) {
    if (!fold_name(name).starts_with("actionsiteid")) continue;
    out.column_names.push_back({.folded = fold_name(name), .ours = "@action"});
    if (const auto at = name.find(key); at != std::string::npos)
      out.currency = name.substr(at + key.size(), 3);
  }
  return out;
}

}  // namespace

shop_export recognise_shop(const std::vector<std::string>& header) {
  std::set<std::string> names;
  for (const auto& name : header) names.insert(fold_name(name));
  const auto has = [&](std::initializer_list<const char*> any) {
    return std::ranges::any_of(any, [&](const char* name) { return names.contains(name); });
  };
  if (has({"urlhandle", "variantprice"}))
    return {.origin = file_origin::shopify,
            .column_names = meanings_of(shopify_columns),
            .has_tracker_column = has({"variantinventorytracker", "inventorytracker"})};
  if (has({"regularprice", "regularerpreis", "tarifregulier", "precionormal"}) && !has({"price"}))
    return {.origin = file_origin::woocommerce, .column_names = meanings_of(woocommerce_columns)};
  const auto is_action = [](const std::string& name) { return name.starts_with("actionsiteid"); };
  if (std::ranges::any_of(names, is_action) ||
      (has({"startprice", "currentprice"}) && !has({"price"})))
    return ebay_export(header);
  return {};
}

result<std::vector<file_line>> to_item_lines(const shop_export& shop, std::vector<file_line> rows) {
  if (shop.origin == file_origin::table) return rows;
  variant_filler filler;
  if (shop.origin == file_origin::woocommerce) {
    rows = woocommerce_items(std::move(rows), filler);
  } else {
    for (auto& row : rows) set_cell(row, "description", html_to_text(row.cell("description")));
    rows = shop.origin == file_origin::shopify
               ? shopify_items(std::move(rows), shop.has_tracker_column, filler)
               : ebay_items(std::move(rows), shop.currency, filler);
  }
  if (filler.is_over_limit()) return file_too_large_problem();
  for (auto& row : rows)
    if (has_no_stock(row)) row.cells["quantity"] = "0";
  return rows;
}

}  // namespace resalehub::listing_files
