"""Each rule of tidy.py: what it reports, what it accepts, and that the project keeps it."""

import pathlib
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).parent))
import tidy  # noqa: E402

TREE = tidy.read_tree(tidy.ROOT)

# rule -> (trees that it reports, trees that it accepts)
EXAMPLES = {
    tidy.a_folder_includes_only_folders_above_it: (
        [{"base/id.cpp": '#include "storage/keys.hpp"\n'},
         {"cluster/network/links.hpp": '#include "cluster/node/node.hpp"\n'},
         {"actors/money/payment.cpp": '#include "actors/trade/order/order.hpp"\n'},
         {"actors/runtime/host/outbox.cpp": '#include "actors/trade/order/order.hpp"\n'},
         {"gateway/routing/openapi.cpp": '  # include "gateway/api/community/rooms.hpp"\n'}],
        [{"storage/keys.hpp": '#include "base/id.hpp"\n#include <vector>\n'},
         {"gateway/api/trade/carts.cpp": '#include "actors/trade/cart.hpp"\n'},
         {"tests/base/id_test.cpp": '#include "actors/entity/ids.hpp"\n'}]),
    tidy.every_folder_has_a_place_in_the_order: (
        [{"actors/raffles/lot.hpp": ""}], [{"actors/trade/cart.hpp": ""}]),
    tidy.an_include_is_written_from_the_root: (
        [{"base/id.cpp": '#include "id.hpp"\n', "base/id.hpp": ""},
         {"base/id.cpp": '#include "cluster/wire.hpp"\n'}],
        [{"base/id.cpp": '#include "base/id.hpp"\n', "base/id.hpp": ""}]),
    tidy.a_library_is_included_only_where_it_belongs: (
        [{"cluster/raft/raft_group.cpp": "#include <caf/send.hpp>\n"},
         {"cluster/node/node.cpp": "#include <rocksdb/db.h>\n"},
         {"gateway/api/trade/carts.cpp": "#include <boost/asio/ip/tcp.hpp>\n"},
         {"cluster/network/tls_link.cpp": "#include <boost/beast/websocket.hpp>\n"},
         {"cluster/node/node.cpp": '#include "rust/raft.h"\n'}],
        [{"actors/runtime/host/entity_host.cpp": "#include <caf/send.hpp>\n"},
         {"storage/log_store.cpp": "#include <rocksdb/db.h>\n"},
         {"gateway/api/trade/carts.cpp": "#include <boost/asio/post.hpp>\n"},
         {"cluster/raft/raft_group.cpp": '#include "rust/raft.h"\n'},
         {"bench/bare_rocksdb.cpp": "#include <rocksdb/db.h>\n"}]),
    tidy.slow_headers_stay_out_of_headers: (
        [{"base/log.hpp": "#include <spdlog/spdlog.h>\n"}],
        [{"base/log.cpp": "#include <spdlog/spdlog.h>\n"}]),
    tidy.imports_form_no_circle: (
        [{"web/src/app.tsx": "page(() => import('./trade/cart'));",
          "web/src/trade/cart.ts": "import type { Route } from '../app';"},
         {"demo/shop.py": "from demo import clock, duties",
          "demo/duties.py": "if TYPE_CHECKING:\n    from demo.shop import Shop"}],
        [{"web/src/app.tsx": "import './trade/cart';", "web/src/trade/cart.ts": "import './app';"},
         {"demo/shop.py": "from demo import clock", "demo/duties.py": "import demo.shop"}]),
    tidy.rules_of_entities_use_no_library: (
        [{"actors/trade/cart.cpp": "#include <nlohmann/json.hpp>\n"}],
        [{"actors/trade/cart.cpp": '#include "base/money.hpp"\n#include <vector>\n'},
         {"actors/runtime/host/outbox.cpp": "#include <caf/send.hpp>\n"}]),
    tidy.time_and_random_numbers_come_through_ports: (
        [{"cluster/node/node.cpp": "auto t = std::chrono::steady_clock::now();\n"},
         {"base/id.cpp": "randombytes_buf(bytes, 16);\n"}],
        [{"app/main.cpp": "auto t = std::chrono::steady_clock::now();\n"},
         {"base/time.hpp": "// not system_clock::now\nusing clock = std::chrono::system_clock;"}]),
    tidy.random_draws_have_a_fixed_order: (
        [{"base/id.cpp": "make_ulid(now, entropy.next(), entropy.next());"}],
        [{"base/id.cpp": "make_ulid(now, entropy.next(), low);"}]),
    tidy.formats_are_compared_with_has_format: (
        [{"actors/trade/cart.cpp": "if (ctx.format >= 9) return;"},
         {"app/serve.cpp": "if (entities.cluster_format() < cart::read::since_format) return;"}],
        [{"actors/trade/cart.cpp": "if (has_format<10>(ctx.format)) return;"}]),
    tidy.no_code_sleeps: (
        [{"cluster/node/node.cpp": "std::this_thread::sleep_for(1s);\n"},
         {"tests/base/id_test.cpp": "::usleep(10);\n"}],
        [{"actors/runtime/host/entity_host.cpp": "// sleep_for\n"}]),
    tidy.every_outside_call_passes_the_guard_of_copies: (
        [{"gateway/providers/fax.cpp": "curl_easy_setopt(curl, CURLOPT_URL, url);\n"},
         {"gateway/providers/fax.cpp": "client.send({.is_allowed_in_copy = true});\n"},
         {"app/fax.cpp": "::connect(socket, address, size);\n"}],
        [{"gateway/providers/fax.cpp": "set_curl_target(curl, url, timeout, {});\n"}]),
    tidy.locks_stay_in_allowed_files: (
        [{"gateway/routing/live_channels.hpp": "std::shared_mutex lock;\n"}],
        [{"storage/work_queue.hpp": "std::mutex lock;\n"}, {"base/log.cpp": "std::mutex lock;\n"}]),
    tidy.rules_use_no_floats_or_unordered_containers: (
        [{"actors/trade/cart.cpp": "double total = 0;\n"},
         {"actors/community/room.hpp": "std::unordered_map<int, int> members;\n"}],
        [{"actors/trade/cart.cpp": "std::int64_t total = 0;  // not a double\n"},
         {"actors/runtime/host/outbox.cpp": "std::unordered_map<int, int> sent;\n"}]),
    tidy.entities_send_only_checked_commands: (
        [{"actors/trade/cart.cpp": "send_to<std::variant<close>>(id, close{});"}],
        [{"actors/trade/cart.cpp": "send_to(id, close{});"}]),
    tidy.production_knows_no_tests: (
        [{"cluster/node/node.cpp": "if (testing) return;\n"}],
        [{"cluster/node/node.cpp": "if (running) return;\n"}]),
    tidy.the_root_holds_no_source_file: ([{"main.cpp": ""}], [{"app/main.cpp": ""}]),
    tidy.lines_are_short: (
        [{"rust/src/lib.rs": "ok\n" + "x" * 101}],
        [{"rust/src/lib.rs": "x" * 100 + "\n" + "x" * 100}]),
    tidy.no_marker_stays: (
        [{"base/id.hpp": "// TODO: later\n"}, {"rust/src/lib.rs": "// FIXME\n"}],
        [{"base/id.hpp": "// to do or not to do\n"}]),
    tidy.a_header_begins_with_its_purpose: (
        [{"base/id.hpp": "#include <string>\n"}, {"base/id.hpp": "#pragma once\n\nstruct a;\n"}],
        [{"base/id.hpp": "#pragma once\n/// Typed ids.\n"}]),
    tidy.every_file_is_used: (
        [{"base/id.cpp": "int x;\n", "base/CMakeLists.txt": "add_library(a grid.cpp)"},
         {"base/id.hpp": "int x;\n"},
         {"base/id.cpp": "\n", "base/CMakeLists.txt": "add_library(a id.cpp)"}],
        [{"base/id.cpp": '#include "base/id.hpp"\n', "base/id.hpp": "int x;\n",
          "base/CMakeLists.txt": "add_library(a id.cpp)"}]),
    tidy.a_planted_bug_is_compiled_into_simulation_breakable: (
        [{"actors/trade/cart.cpp": '#include "base/bug.hpp"\n', tidy.BREAKABLE: ""},
         {"storage/log_store.hpp": '#include "base/bug.hpp"\n',
          tidy.BREAKABLE: "  ../../storage/log_store.hpp\n"}],
        [{"storage/log_store.cpp": '#include "base/bug.hpp"\n',
          tidy.BREAKABLE: "  ../../storage/log_store.cpp\n"}]),
}


def named(values):
    return [pytest.param(value, id=value.__name__) for value in values]


@pytest.mark.parametrize("rule", named(tidy.RULES))
def test_each_rule_finds_its_violations_only(rule):
    reported, accepted = EXAMPLES[rule]
    for tree in reported:
        assert list(rule(tree)), tree
    for tree in accepted:
        assert not list(rule(tree)), tree


@pytest.mark.parametrize("rule", named(tidy.RULES))
def test_the_project_follows_every_rule(rule):
    violations = list(rule(TREE))
    if violations:
        pytest.fail("\n".join(violations), pytrace=False)


def test_project_files_are_found():
    assert {"base/id.hpp", "rust/src/lib.rs", "tests/tidy.py"} <= set(TREE)
