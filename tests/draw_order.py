"""Finds C++ expressions in which the compiler chooses the order of two random draws.

C++ does not order the arguments of a call or the operands of `+`, `==` and the like. g++ evaluates
arguments from the right and clang from the left, so `f(random(), random())` makes one seed do two
different things. tests/tidy.py calls `find_unordered_draws`.

The check reads text and knows no types. A draw is a call of a generator, of one of its methods, of
a function that receives it, or of a helper: a function or named lambda that draws, defined in the
same file, in an included header or in that header's source. The check does not see

- a generator with a name that `GENERATOR` does not match, or a file that `MAY_DRAW` does not,
- helpers of headers that a file includes only indirectly,
- draws inside macros, constructors, operators, callbacks and lambdas that are called in place,
- other side effects, such as those of a counter or of a request to a simulated node.

It also takes all generators for one, and all functions of one name for one.
"""

import dataclasses
import functools
import re
from collections.abc import Callable, Iterator, Mapping

GENERATOR = re.compile(r"(\w+_)?(random|entropy)_?|draw_?|chance")
# These draw whatever their object is called.
METHODS = {"below", "between", "one_of", "exponential", "random_request_id", "random_ulid"}
DIRECT_DRAW = "<draw>"
# Parsing takes most of the time, so only files that match are checked.
MAY_DRAW = re.compile(r"(random|entropy|draw|chance)_?([(),]|\.\w|->)|random_\w+\(|below\("
                      r"|_samples |workloads/")
TOKEN = re.compile(r"\w+|->|::|&&|\|\||<=>|<<|>>|[-+*/%^&|<>=!]=|\S")
# Each of these evaluates one side completely before the other.
ORDERING = {";", "&&", "||", "?", ":", "<<", ">>", "else", "return", "co_return",
            "=", "+=", "-=", "*=", "/=", "%=", "^=", "&=", "|="}
UNORDERED = {"+", "-", "*", "/", "%", "^", "&", "|", "<", ">", "<=", ">=", "==", "!=", "<=>"}
CONTROL = {"if", "for", "while", "switch", "catch", "constexpr"}
# In formatted code, a comparison has a space before its `<`.
TEMPLATE_ARGUMENTS = re.compile(r"(?<=\w)<(?:[\w:, *&]|<[\w:, *&<>]*>)*>")


@dataclasses.dataclass(slots=True)
class Node:
    """A token, or an opening bracket with everything up to its closing one."""

    text: str
    line: int
    children: list["Node"]


def parse(code: str) -> Node:
    stack = [Node("{", 1, [])]
    for number, line in enumerate(TEMPLATE_ARGUMENTS.sub("", code).split("\n"), 1):
        for text in TOKEN.findall(line):
            if text not in (")", "]", "}"):
                node = Node(text, number, [])
                stack[-1].children.append(node)
                if text in ("(", "[", "{"):
                    stack.append(node)
            elif len(stack) > 1:
                stack.pop()
    return stack[0]


def is_block(node: Node) -> bool:
    """Distinguishes statements in braces from a braced list."""
    return node.text == "{" and any(child.text == ";" or child.text in CONTROL
                                    for child in node.children)


def is_draw(nodes: list[Node], at: int, helpers: set[str]) -> bool:
    """Whether `nodes[at]` is the argument list of a call that draws."""
    if nodes[at].text != "(" or at == 0:
        return False
    name = nodes[at - 1].text
    if name in helpers or GENERATOR.fullmatch(name):
        return True
    if at >= 3 and nodes[at - 2].text in (".", "->") and GENERATOR.fullmatch(nodes[at - 3].text):
        return True
    texts = [child.text for child in nodes[at].children] + [","]
    return any(after == "," and GENERATOR.fullmatch(text)
               for text, after in zip(texts, texts[1:], strict=False))


def find_calls(node: Node) -> Iterator[str]:
    """Yields the name of each called function, or `DIRECT_DRAW` if the call uses a generator."""
    for at, child in enumerate(node.children):
        if child.text == "(" and at > 0:
            yield DIRECT_DRAW if is_draw(node.children, at, METHODS) else node.children[at - 1].text
        if child.children:
            yield from find_calls(child)


def find_functions(node: Node) -> Iterator[tuple[str, Node]]:
    """Yields the name and the body of each function and each named lambda."""
    head: list[str] = []
    for child in node.children:
        if node.text == "{" and is_block(child):
            if found := re.search(r"(\w+) (\(|= \[)", " ".join(head)):
                if found[1] not in CONTROL and not found[1].isupper():
                    yield found[1], child
        if child.children:
            yield from find_functions(child)
        if child.text in (";", "{"):
            head.clear()
        else:
            head.append(child.text)


def find_helpers(root: Node, known: set[str]) -> set[str]:
    """Returns `known` and the functions that draw, also through each other."""
    functions = [(name, set(find_calls(body))) for name, body in find_functions(root)]
    helpers = known | {DIRECT_DRAW}
    while more := {name for name, calls in functions if calls & helpers} - helpers:
        helpers |= more
    return helpers


def check_brackets(node: Node, helpers: set[str], lines: set[int]) -> bool:
    """Adds the lines of unordered draws to `lines`. Returns whether evaluating `node` draws."""
    has_drawn = earlier_argument_draws = expression_draws = earlier_operand_draws = False
    for at, child in enumerate(node.children):
        if child.text in ("(", "[", "{"):
            if check_brackets(child, helpers, lines) or is_draw(node.children, at, helpers):
                if earlier_argument_draws or earlier_operand_draws:
                    lines.add(child.line)
                has_drawn = expression_draws = True
            if is_block(child) or node.children[at - 1].text in CONTROL:
                expression_draws = earlier_operand_draws = False
        elif child.text in UNORDERED:
            earlier_operand_draws = expression_draws
        elif child.text in ORDERING or child.text == ",":
            expression_draws = earlier_operand_draws = False
            if child.text == "," and node.text == "(":
                earlier_argument_draws = has_drawn
    return has_drawn and not is_block(node)


def find_unordered_draws(sources: Mapping[str, str],
                         code_only: Callable[[str], str]) -> Iterator[tuple[str, int]]:
    """Yields paths and lines. `code_only` blanks the comments and literals of a source."""
    roots = {path: parse(code_only(text)) for path, text in sources.items()
             if MAY_DRAW.search(text)}

    @functools.cache
    def find_declared_helpers(header: str) -> set[str]:
        helpers = METHODS
        for path in (header, header.removesuffix(".hpp") + ".cpp"):
            if path in roots:
                helpers = find_helpers(roots[path], helpers)
        return {name for name in helpers if f" {name}(" in sources.get(header, "")}

    for path, root in roots.items():
        headers = re.findall(r'#include "(.+)"', sources[path])
        known = METHODS.union(*map(find_declared_helpers, headers))
        lines: set[int] = set()
        check_brackets(root, find_helpers(root, known), lines)
        yield from ((path, line) for line in sorted(lines))
