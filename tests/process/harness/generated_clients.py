"""Generates clients with their generators' default settings, and builds the programs of
tests/clients/ and examples/ on them. Java and Go need a JDK 25, Maven and Go, and download their
libraries, so tests use them only with RESALEHUB_ALL_GENERATORS=1.

A program named `current` takes URL, e-mail address, password, an action and its arguments:

    upload FILE             prints the id of the picture
    import FILE             prints the id of the job
    download PICTURE FILE
    read LISTING            prints amount, currency, condition and status
"""

import os
import shutil

from harness.client_tools import SOURCES, TOOLS, generate_once, run_client_tool
from harness.node import ROOT

EXAMPLES = ROOT / "examples"
HAS_ALL_GENERATORS = bool(os.environ.get("RESALEHUB_ALL_GENERATORS"))
OPENAPI_GENERATOR = "7.29.0"
OAPI_CODEGEN = "v2.9.0"


def generate_python(folder):
    run_client_tool("openapi-python-client", "generate", "--path", "openapi.json", "--meta", "none",
                    cwd=folder)
    run_client_tool("python", "-m", "compileall", "-q", ".", cwd=folder)


def generate_typescript(folder):
    run_client_tool("openapi-ts", "-i", "./openapi.json", "-o", "client", cwd=folder)


def generate_java(folder):
    artifact = f"org.openapitools:openapi-generator-cli:{OPENAPI_GENERATOR}"
    run_client_tool("mvn", "-q", "dependency:copy", f"-Dartifact={artifact}",
                    f"-DoutputDirectory={folder}", cwd=folder)
    run_client_tool("java", "-jar", f"openapi-generator-cli-{OPENAPI_GENERATOR}.jar", "generate",
                    "-g", "java", "-i", "openapi.json", cwd=folder)
    run_client_tool("mvn", "-q", "compile", "dependency:copy-dependencies", cwd=folder)


def generate_go(folder):
    (folder / "api").mkdir()
    run_client_tool("go", "run",
                    f"github.com/oapi-codegen/oapi-codegen/v2/cmd/oapi-codegen@{OAPI_CODEGEN}",
                    "-package", "api", "-generate", "types,client", "-o", "api/client.go",
                    "openapi.json", cwd=folder)


def build_python(document, sources, name, folder):
    generated = generate_once(document, "python", generate_python)
    shutil.copytree(sources, folder, ignore=shutil.ignore_patterns("resale_hub_client", "build"))
    (folder / "resale_hub_client").symlink_to(generated / "resale_hub_client")
    return lambda *words: ["python", folder / f"{name}.py", *words]


def build_typescript(document, sources, name, folder):
    generated = generate_once(document, "typescript", generate_typescript)
    shutil.copytree(generated / "client", folder / "client")
    for file in *sources.glob("*.ts"), *(EXAMPLES / "typescript").glob("*.json"):
        shutil.copy(file, folder)
    (folder / "node_modules").symlink_to(TOOLS / "node_modules")
    run_client_tool("tsc", cwd=folder)
    return lambda *words: ["node", folder / "build" / f"{name}.js", *words]


def build_java(document, sources, *_):
    """Each action is a program of its own, so that the compiler's error names the broken one."""
    target = generate_once(document, f"java-{OPENAPI_GENERATOR}", generate_java) / "target"
    return lambda *words: [
        "java", "--class-path", f"{target}/classes:{target}/dependency/*",
        sources / f"{words[3].title()}.java", *words]


def build_go(document, sources, name, folder):
    generated = generate_once(document, f"go-{OAPI_CODEGEN}", generate_go)
    shutil.copytree(sources, folder)
    shutil.copytree(generated / "api", folder / "api")
    run_client_tool("go", "build", "-mod=mod", "-trimpath", "-o", name, cwd=folder)
    return lambda *words: [folder / name, *words]


BUILDERS = {"python": build_python, "typescript": build_typescript, "java": build_java,
            "go": build_go}


def build_program(language, document, name, folder, sources=SOURCES):
    """Builds a program in a new folder, on the client of this API document. Returns a function from
    the program's arguments to its command line."""
    return BUILDERS[language](document, sources / language, name, folder)
