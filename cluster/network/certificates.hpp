#pragma once
/// Makes the certificates with which the nodes of a cluster recognise each other: a private
/// authority and one certificate per node, as PEM files (X.509, EC P-256). Used by `resalehub cert`
/// and `resalehub up`. A node's certificate contains its name as the URI `resalehub://node/NAME`.
/// The functions read and write files, and may be called from any thread.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/ports.hpp"
#include "base/result.hpp"

struct x509_st;

namespace resalehub {

struct validity_period {
  instant from;
  std::int64_t days;
};
inline constexpr std::int64_t authority_days = 3650;
inline constexpr std::int64_t node_days = 825;

/// Paths of the files that `make_authority` or `make_node_certificate` wrote.
struct certificate_files {
  std::string certificate;
  std::string key;        ///< the private key file, which only its owner may read
  std::string authority;  ///< the certificate file of the signing authority
};

/// Returns true for a valid node name: 1 to 63 letters, digits, dots, dashes and underscores.
bool is_node_name(std::string_view name);

/// Writes DIRECTORY/ca.pem and DIRECTORY/ca.key. Fails, with a sentence for the operator, if one of
/// them exists already.
result<certificate_files> make_authority(const std::string& directory, const validity_period& valid,
                                         entropy_port& entropy);

/// Writes DIRECTORY/NAME.pem and DIRECTORY/NAME.key, signed by the authority in that directory.
/// Fails like `make_authority`, and if there is no authority.
result<certificate_files> make_node_certificate(const std::string& directory,
                                                const std::string& name,
                                                const validity_period& valid,
                                                entropy_port& entropy);

/// Returns the node name in a certificate; empty if it contains none or several.
std::string node_name_in_certificate(const x509_st* certificate);

}  // namespace resalehub
