#include "gateway/pages/product_data.hpp"

#include "base/utf8.hpp"
#include "gateway/pages/addresses.hpp"
#include "gateway/pages/category_texts.hpp"

namespace resalehub {
namespace {

/// The names of JSON-LD begin with `@`, so no described struct can have them.
class linked_data {
 public:
  explicit linked_data(std::string_view type) { set("@type", type); }

  template <class Value>
  linked_data& set(std::string_view name, const Value& value) {
    write_json_member(json_, name, value);
    return *this;
  }
  raw_json finish() const { return {json_ + '}'}; }

 private:
  std::string json_ = "{";
};

std::string_view availability_term(const listing::view& listing) {
  if (listing.status == listing::phase::sold_out) return "https://schema.org/SoldOut";
  const bool is_on_sale = listing.status == listing::phase::published && listing.available > 0;
  return is_on_sale ? "https://schema.org/InStock" : "https://schema.org/OutOfStock";
}

raw_json offer_data(const page_visit& visit, const listing::view& listing,
                    const std::string& path) {
  const auto sum = to_text(listing.buyer_price);  // "45.00 EUR"
  const std::string_view condition = listing.details.condition == listing::condition::new_
                                         ? "https://schema.org/NewCondition"
                                         : "https://schema.org/UsedCondition";
  return linked_data{"Offer"}
      .set("url", visit.canonical_url(path, visit.texts.language()))
      .set("price", sum.substr(0, sum.find(' ')))
      .set("priceCurrency", listing.buyer_price.currency.text())
      .set("availability", availability_term(listing))
      .set("itemCondition", condition)
      .set("seller", linked_data{"Person"}.set("name", listing.seller.display_name).finish())
      .finish();
}

}  // namespace

html product_data(const page_visit& visit, const listing::view& listing, const std::string& path,
                  const std::string& brand) {
  const auto& details = listing.details;
  linked_data product{"Product"};
  product.set("@context", std::string_view{"https://schema.org"})
      .set("name", details.title.value)
      .set("sku", to_text(listing.id))
      .set("category", category_trail_text(visit.settings, visit.texts, details.category.value))
      .set("offers", offer_data(visit, listing, path));
  if (const auto& text = details.description.value; !text.empty())
    product.set("description", utf8_prefix(text, product_description_bytes_max));
  if (!brand.empty()) product.set("brand", linked_data{"Brand"}.set("name", brand).finish());
  if (details.images && !details.images->empty()) {
    std::vector<std::string> urls;
    for (const auto& image : *details.images) urls.push_back(visit.site + photo_path(image, 1600));
    product.set("image", urls);
  }
  return make_html(R"(<script type="application/ld+json">{}</script>)",
                   html::json(product.finish().text));
}

}  // namespace resalehub
