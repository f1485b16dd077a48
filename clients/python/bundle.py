"""Prints juno.py: the package in src/juno as one file, for those who copy it or run it as a script.

python3 bundle.py > juno.py
"""

import ast
import graphlib
import pathlib
import sys

PACKAGE = pathlib.Path(__file__).parent / "src" / "juno"
HEAD = '''# Generated from src/juno by: python3 bundle.py > juno.py. Do not edit.
"""A client of a Juno ledger and a verifier of its receipts, in one file.

    python3 juno.py verify receipt.json --ledger HASH

The verifier comes first, and each part uses only those before it.
"""
'''


class Module:
    """A module of the package, without its imports."""

    def __init__(self, path: pathlib.Path) -> None:
        source = path.read_text(encoding="utf-8")
        tree = ast.parse(source)
        self.doc, self.end = ast.get_docstring(tree) or "", tree.body[0].end_lineno
        self.needs: list[str] = []
        self.imports: set[str] = set()
        self.names: list[str] = []
        for node in tree.body:
            if isinstance(node, ast.Import | ast.ImportFrom):
                self.add_import(node)
            elif isinstance(node, ast.FunctionDef | ast.ClassDef):
                self.names.append(node.name)
            elif isinstance(node, ast.Assign):
                self.names += [n.id for n in ast.walk(node.targets[0]) if isinstance(n, ast.Name)]
        self.code = "\n".join(source.split("\n")[self.end :]).strip()

    def add_import(self, node: ast.Import | ast.ImportFrom) -> None:
        self.end = node.end_lineno
        if isinstance(node, ast.Import):
            self.imports.add(ast.unparse(node))
        elif node.level:
            self.needs.append(str(node.module))
        else:
            self.imports |= {f"from {node.module} import {ast.unparse(n)}" for n in node.names}


def bundle() -> str:
    modules = {path.stem: Module(path) for path in sorted(PACKAGE.glob("[a-z]*.py"))}
    names = [name for module in modules.values() for name in set(module.names)]
    if twice := {name for name in names if names.count(name) > 1}:
        sys.exit(f"defined in two modules: {twice}")
    graphlib.TopologicalSorter({name: m.needs for name, m in modules.items()}).prepare()  # no cycle
    parts: dict[str, str] = {}

    def add(name: str) -> None:
        if name not in parts:
            for needed in modules[name].needs:
                add(needed)
            doc = "".join(f"# {line}".rstrip() + "\n" for line in modules[name].doc.split("\n"))
            parts[name] = f"# --- {name} ".ljust(100, "-") + f"\n{doc}\n\n{modules[name].code}\n"

    for name in ("cli", *modules):
        add(name)
    imports = {line for module in modules.values() for line in module.imports}
    ordered = sorted(imports, key=lambda line: (line.startswith("from"), line))
    head = HEAD + "\n" + "".join(line + "\n" for line in ordered)
    return "\n\n".join(
        [head, *parts.values(), 'if __name__ == "__main__":\n    sys.exit(main())\n']
    )


if __name__ == "__main__":
    sys.stdout.buffer.write(bundle().encode())
