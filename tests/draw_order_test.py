"""Which expressions draw_order.py reports, and which it accepts."""

import pathlib
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).parent))
import draw_order
import tidy


def find(sources: dict[str, str]) -> list[tuple[str, int]]:
    return list(draw_order.find_unordered_draws(sources, tidy.code_only))


@pytest.mark.parametrize("code", [
    "f(random() % 4, 1 + random() % 1'000);",
    "f(ports.entropy->next(), g(ports.entropy->next()));",
    "f(shape.below(2), command{shape.below(3)});",
    "f(pick(random, all), pick(random, all));",
    "load = chance() % 10 * (chance() % 2 == 0 ? 5 : 1);",
    "if (random() < random()) return;",
    "after(1, [&] { f(draw(2), draw(3)); });",
    "const auto key = [&] { return draw(9); }; put(key(), key());",
    "int a() { return b<int>(); } int b() { return random_(); } int c() { return a() + a(); }",
])
def test_unordered_draws_are_reported(code: str) -> None:
    assert find({"a.cpp": f"\n{code}"}) == [("a.cpp", 2)]


@pytest.mark.parametrize("code", [
    "const auto low = random(); f(random(), low);",
    "f(point{1 + random(), random()});",
    "f(draw(2) == 0 && draw(3) == 0 ? draw(4) : draw(5));",
    "out << 1 + random() << random();",
    "bytes[draw(9)] = static_cast<char>(draw(256));",
    "f(draw(1 + draw(9)));",
    "if (draw(2) == 0) *out = draw(3);",
    "after(draw(9), [&] { f(draw(2)); });",
    "send(name(), [&] { f(draw(2)); }); f(name(), name());",
    'f(random(), "random()");  // f(random(), random())',
])
def test_ordered_draws_are_accepted(code: str) -> None:
    assert not find({"a.cpp": code})


def test_a_helper_is_known_where_its_header_is_included() -> None:
    call = "f(pick(), random());"
    assert find({"pick.hpp": "int pick();", "pick.cpp": "int pick() { return random_(); }",
                 "a.cpp": f'#include "pick.hpp"\n{call}', "b.cpp": call}) == [("a.cpp", 2)]
