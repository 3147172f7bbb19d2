#include "gateway/api/shared/secret_link.hpp"

#include "gateway/auth/base64url.hpp"

namespace resalehub {

std::string link_secret_of(const secrets& keys, const entity_id& id) {
  return to_base64url(mac_of(keys.code, "link " + to_text(id)));
}

std::string with_link_secret(const secrets& keys, const std::string& path) {
  for (const std::string_view page : {"/notices/", "/restrictions/", "/tickets/"})
    if (path.starts_with(page))
      if (const auto id = entity_id_from_text(std::string_view{path}.substr(page.size())))
        return path + '#' + link_secret_of(keys, *id);
  return path;
}

}  // namespace resalehub
