"""Writes Rust code that uses every public path, function, method, field and variant of a release, with its type.

In a checkout of the release:

    RUSTC_BOOTSTRAP=1 RUSTDOCFLAGS='-Z unstable-options --output-format json' cargo doc --workspace --lib --no-deps
    python3 released_api.py target/doc > released-COMMIT.in

`tests/it/compatibility/released_api.rs` includes the result.
"""

import json
import sys
from pathlib import Path

# Where the items of other crates are exported, if not in the first two modules of the path that defines them.
FOREIGN = {
    "BigUint": "folkmoot::power::BigUint",
    "Value": {"serde_json": "serde_json::Value", "toml": "toml::Value"},
    "Serialize": "serde::Serialize",
    "Serializer": "serde::Serializer",
    "Deserialize": "serde::Deserialize",
    "DeserializeOwned": "serde::de::DeserializeOwned",
    "Deserializer": "serde::Deserializer",
    "Error": {"serde_core": "serde::de::Error"},
    "Map": {"serde_json": "serde_json::Map", "toml": "toml::map::Map"},
    "AtomicBool": "std::sync::atomic::AtomicBool",
}
STD_PRELUDE = (
    "Box Clone Copy Default Eq Fn FnMut FnOnce Into IntoIterator Iterator Option Ord PartialEq PartialOrd Send String Sync Vec"
)
CHECKED_TRAITS = "Clone Copy Debug Default Display Eq Error Hash Ord PartialEq PartialOrd Send Serialize Sync"


class Unnameable(Exception):
    """A type that users cannot name, or that belongs to a crate which the tests do not use."""


def kind(item):
    return next(iter(item["inner"].items()))


def is_public(item):
    return item["visibility"] == "public" and "doc(hidden)" not in json.dumps(item["attrs"])


class Crate:
    def __init__(self, path):
        data = json.loads(path.read_text())
        self.name, self.paths = path.stem, data["paths"]
        self.items = {int(key): item for key, item in data["index"].items()}
        self.modules = {}  # the names in each public module
        self.homes = {}  # the shortest public path of each item
        self.walk(self.items[data["root"]], self.name)

    def exports(self, module):
        for item in filter(is_public, (self.items[key] for key in kind(module)[1]["items"] if key in self.items)):
            form, inner = kind(item)
            target = self.items.get(inner["id"]) if form == "use" else item
            if form == "use" and inner["is_glob"]:
                yield from self.exports(target)
            elif form != "impl":
                yield (inner["name"] if form == "use" else item["name"]), target

    def walk(self, module, path):
        self.modules[path] = sorted({name for name, _ in self.exports(module)})
        for name, item in self.exports(module):
            if item and kind(item)[0] == "module":
                self.walk(item, f"{path}::{name}")
            elif item:
                self.homes[item["id"]] = min(f"{path}::{name}", self.homes.get(item["id"], "~" * 999), key=len)

    def definition(self, key):
        return tuple(self.paths[str(key)]["path"]) if str(key) in self.paths else None


def facade(path):
    """The path under the crate `folkmoot`, if there is one."""
    if path.startswith(("folkmoot_base::format", "folkmoot_base::written")):
        return path
    crate, _, rest = path.partition("::")
    module = {"folkmoot_records": "records", "folkmoot_validate": "validate"}.get(crate)
    return "::".join(filter(None, ["folkmoot", module, rest]))


class Printer:
    """Prints the types of one crate's items as Rust."""

    def __init__(self, crate, homes):
        self.crate, self.homes, self.own = crate, homes, None

    def name(self, key):
        path = self.crate.definition(key) or ("",)
        foreign = FOREIGN.get(path[-1])
        if path in self.homes:
            return self.homes[path]
        if foreign := foreign.get(path[0]) if isinstance(foreign, dict) else foreign:
            return foreign
        if path[0] not in ("std", "core", "alloc"):
            raise Unnameable
        return path[-1] if path[-1] in STD_PRELUDE.split() or path[1] == "result" else f"std::{path[1]}::{path[-1]}"

    def path(self, path):
        return self.name(path["id"]) + self.arguments(path["args"])

    def arguments(self, arguments):
        if not arguments:
            return ""
        if call := arguments.get("parenthesized"):
            return f"({self.types(call['inputs'])}){self.result(call['output'])}"
        inner = arguments["angle_bracketed"]
        parts = [it.get("lifetime") or (it["const"]["expr"] if "const" in it else self.type(it["type"])) for it in inner["args"]]
        parts += [f"{it['name']} = {self.type(it['binding']['equality']['type'])}" for it in inner["constraints"]]
        return f"<{', '.join(parts)}>" if parts else ""

    def types(self, types):
        return ", ".join(map(self.type, types))

    def result(self, output):
        return f" -> {self.type(output)}" if output else ""

    def bounds(self, bounds):
        def bound(it):
            if trait := it.get("trait_bound"):
                return "?" * (trait["modifier"] == "maybe") + self.path(trait["trait"])
            return it.get("outlives") or f"use<{', '.join(next(iter(name.values())) for name in it['use'])}>"

        return " + ".join(map(bound, bounds))

    def type(self, type_):
        form, it = next(iter(type_.items()))
        match form:
            case "generic" | "primitive":
                return self.own if it == "Self" else it
            case "resolved_path":
                return self.path(it)
            case "tuple":
                return f"({self.types(it)}{',' * (len(it) == 1)})"
            case "slice":
                return f"[{self.type(it)}]"
            case "array":
                return f"[{self.type(it['type'])}; {it['len']}]"
            case "borrowed_ref":
                target = self.type(it["type"])
                target = f"({target})" if " + " in target and target.startswith(("dyn", "impl")) else target
                return f"&{it['lifetime'] + ' ' if it['lifetime'] else ''}{'mut ' * it['is_mutable']}{target}"
            case "qualified_path":
                return f"{self.type(it['self_type'])}::{it['name']}"
            case "impl_trait":
                return f"impl {self.bounds(it)}"
            case "dyn_trait":
                return "dyn " + " + ".join(
                    [self.path(one["trait"]) for one in it["traits"]] + [it["lifetime"]] * bool(it["lifetime"])
                )
            case "function_pointer":
                return f"fn({self.types(one for _, one in it['sig']['inputs'])}){self.result(it['sig']['output'])}"
        raise Unnameable

    def generics(self, *lists):
        """Returns the parameters of a function and its conditions."""
        parameters, conditions = [], []
        for generics in lists:
            for parameter in generics["params"]:
                form, it = next(iter(parameter["kind"].items()))
                if form == "const":
                    parameters.append(f"const {parameter['name']}: {self.type(it['type'])}")
                elif not it.get("is_synthetic"):
                    bounds = self.bounds(it.get("bounds", []))
                    parameters.append(parameter["name"] + f": {bounds}" * bool(bounds))
            for it in filter(None, (one.get("bound_predicate") for one in generics["where_predicates"])):
                conditions.append(f"{self.type(it['type'])}: {self.bounds(it['bounds'])}")
        parameters.sort(key=lambda parameter: not parameter.startswith("'"))
        return f"<{', '.join(parameters)}>" * bool(parameters), conditions

    def call(self, path, function, *outer):
        """A function of the released signature that calls today's."""
        parameters, conditions = self.generics(*outer, function["generics"])
        inputs = [self.type(it) for _, it in function["sig"]["inputs"]]
        names = "abcdefghijkl"[: len(inputs)]
        output = self.result(function["sig"]["output"])
        if inputs and function["sig"]["inputs"][0][0] == "self" and inputs[0].startswith("&") and not inputs[0].startswith("&'"):
            # Only a method may leave out the lifetime that its result shares with `self`.
            inputs[0], parameters = f"&'z {inputs[0][1:]}", f"<'z{', ' + parameters[1:] if parameters else '>'}"
            if "fn(" not in output and "Fn" not in output:
                output = output.replace("'_", "'z").replace("&", "&'z ").replace("&'z '", "&'")
        named = [it["name"] for it in function["generics"]["params"] if it["kind"].get("type", {}).get("is_synthetic") is False]
        path += f"::<{', '.join(named)}>" * bool(named)
        declared = ", ".join(f"{name}: {it}" for name, it in zip(names, inputs, strict=True))
        where = f" where {', '.join(conditions)}" * bool(conditions)
        return f"{'const ' * function['header']['is_const']}fn f{parameters}({declared}){output}{where} {{ {path}({', '.join(names)}) }}"

    def uses(self, path, item):
        """Yields the code that uses an item and its members."""
        form, inner = kind(item)
        if form == "function":
            yield from self.attempt(lambda: self.call(path, inner))
        elif form == "constant":
            yield from self.attempt(lambda: f"const C: {self.type(inner['type'])} = {path};")
        elif form in ("struct", "enum"):
            names = ", ".join(it["name"] for it in inner["generics"]["params"])
            self.own = path + f"<{names}>" * bool(names)
            yield self.shape(path, form, inner)
            for block in (kind(self.crate.items[key])[1] for key in inner["impls"]):
                if not block["trait"]:
                    yield from self.members(path, block)

    def members(self, path, block):
        self.own = self.type(block["for"])
        for item in filter(is_public, (self.crate.items[key] for key in block["items"] if key in self.crate.items)):
            form, inner = kind(item)
            member = f"{path}::{item['name']}"
            if form == "function":
                yield from self.attempt(
                    lambda n=item["name"], i=inner: self.call(f"<{self.own}>::{n}", i, block["generics"]), member
                )
            else:
                yield f"fn f() {{ let _ = {member}; }}"

    def attempt(self, render, member=None):
        try:
            yield render()
        except Unnameable:
            yield from [f"fn f() {{ let _ = {member}; }}"] * bool(member)

    def fields(self, shape):
        it = next(iter(shape.values())) if isinstance(shape, dict) else []
        keys = it["fields"] if isinstance(it, dict) else it
        return [self.crate.items[key] for key in keys if key in self.crate.items]

    def shape(self, path, form, inner):
        """A function that reads every field, and asks for the traits."""
        if form == "struct":
            cases = [(path, list(filter(is_public, self.fields(inner["kind"]))))]
        else:
            variants = (self.crate.items[key] for key in inner["variants"] if key in self.crate.items)
            cases = [(f"{path}::{it['name']}", self.fields(kind(it)[1]["kind"])) for it in variants]
        body = ""
        for case, fields in cases:
            pattern = "".join(f"{field['name']}: v{at}, " for at, field in enumerate(fields))
            types = [next(self.attempt(lambda f=field: self.type(kind(f)[1])), "_") for field in fields]
            checks = "".join(f"is::<{it}>(v{at}); " for at, it in enumerate(types))
            body += f"\n    if let {case} {{ {pattern}.. }} = it {{ {checks}}}"
        parameters, conditions = self.generics(inner["generics"])
        blocks = [kind(self.crate.items[key])[1] for key in inner["impls"]]
        traits = [it["trait"] for it in blocks if it["trait"] and not it["is_negative"] and not it["blanket_impl"]]
        traits = sorted({self.name(it["id"]) for it in traits if it["path"].split("::")[-1] in CHECKED_TRAITS.split()})
        conditions += [f"{path}: {' + '.join(traits)}"] * bool(traits and not parameters)
        return f"fn f{parameters}(it: &{self.own}){' where ' * bool(conditions)}{', '.join(conditions)} {{{body}\n}}"


def main():
    crates = [Crate(path) for path in sorted(Path(sys.argv[1]).glob("folkmoot*.json"))]
    homes = {crate.definition(key): facade(path) for crate in crates for key, path in crate.homes.items()}
    print("// Generated by tests/python/released_api.py. Do not edit: fix a failure in the library.")
    for crate in crates:
        for module, names in crate.modules.items():
            paths = {module} if module in ("folkmoot_base", "folkmoot_model", "folkmoot_study") else {module, facade(module)}
            for path in sorted(paths) if names else []:
                print(f"const _: () = {{ use {path}::{{{', '.join(names)}}}; }};")
        printer = Printer(crate, homes)
        for key, path in sorted(crate.homes.items(), key=lambda pair: pair[1]):
            for code in printer.uses(facade(path), crate.items[key]):
                print(f"const _: () = {{ {code} }};".replace("folkmoot::", "fm::"))


if __name__ == "__main__":
    main()
