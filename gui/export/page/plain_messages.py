#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Classes for protocol messages that read themselves with base::FieldReader, and need no protobuf library.

They have the accessors of protoc's C++ classes as far as cluster/common/telemetry and cluster/observe use them, so that both
compile unchanged for the browser. They cannot be written out.

Usage: plain_messages.py OUTPUT_FOLDER DESCRIPTOR_SET   (protoc --include_imports --descriptor_set_out=DESCRIPTOR_SET ...)
"""
import sys
from pathlib import Path

from google.protobuf.descriptor_pb2 import (
    DescriptorProto, EnumDescriptorProto, FieldDescriptorProto as Field, FileDescriptorProto, FileDescriptorSet)

NUMBERS: dict[int, tuple[str, str]] = {  # type in C++, and how it is made of the reader's
    Field.TYPE_UINT64: ("std::uint64_t", "{}"),
    Field.TYPE_INT64: ("std::int64_t", "static_cast<std::int64_t>({})"),
    Field.TYPE_UINT32: ("std::uint32_t", "static_cast<std::uint32_t>({})"),
    Field.TYPE_INT32: ("std::int32_t", "static_cast<std::int32_t>({})"),
    Field.TYPE_BOOL: ("bool", "{} != 0"),
    Field.TYPE_DOUBLE: ("double", "std::bit_cast<double>({})"),
}
TEXTS = (Field.TYPE_STRING, Field.TYPE_BYTES)


def plain(name: str) -> str:
    """The name of a type in C++, from its full one: '.raftarium.trace.v1.Mark'."""
    return "::" + name[1:].replace(".", "::")


def camel(name: str) -> str:
    return "k" + "".join(part.capitalize() for part in name.split("_"))


def type_of(field: Field) -> str:
    if field.type in TEXTS:
        return "std::string"
    return NUMBERS[field.type][0] if field.type in NUMBERS else plain(field.type_name)


def value_of(field: Field) -> str:
    if field.type == Field.TYPE_ENUM:
        return f"static_cast<{plain(field.type_name)}>(fields.integer())"
    return NUMBERS[field.type][1].format("fields.integer()")


def enum(described: EnumDescriptorProto) -> str:
    values = ", ".join(f"{value.name} = {value.number}" for value in described.value)
    most = max(described.value, key=lambda value: value.number)
    return (f"enum {described.name} : int {{ {values} }};\n"
            f"inline constexpr {described.name} {described.name}_MAX = {most.name};\n")


def repeated(field: Field) -> tuple[list[str], str, str]:
    name, kind = field.name, type_of(field)
    if field.type in (*TEXTS, Field.TYPE_MESSAGE):
        read = (f"if (!m_{name}.emplace_back().merge(fields.bytes())) return false;" if field.type == Field.TYPE_MESSAGE
                else f"m_{name}.emplace_back(fields.bytes());")
        held = f"google::protobuf::RepeatedPtrField<{kind}>"
        add = (f"void add_{name}(std::string_view value) {{ m_{name}.emplace_back(value); }}" if field.type in TEXTS
               else f"{kind}* add_{name}() {{ return &m_{name}.emplace_back(); }}")
    else:
        read = f"if (!google::protobuf::addNumbers(fields, m_{name})) return false;"
        held = f"google::protobuf::RepeatedField<{kind}>"
        add = f"void add_{name}({kind} value) {{ m_{name}.push_back(value); }}"
    return [f"const {held}& {name}() const {{ return m_{name}; }}", f"{held}* mutable_{name}() {{ return &m_{name}; }}", add], \
        f"{held} m_{name};", read


def single(field: Field, choice: str) -> tuple[list[str], str, str]:
    """`choice`: what remembers which field of a oneof is there; empty for others."""
    name, kind = field.name, type_of(field)
    chosen = f"{choice} = {field.number}; " if choice else ""
    if field.type == Field.TYPE_MESSAGE:
        read = f"if (!mutable_{name}()->merge(fields.bytes())) return false;"
        if choice:
            there = f"{choice} == {field.number}"
            return [f"bool has_{name}() const {{ return {there}; }}",
                    f"const {kind}& {name}() const {{ return {choice}Held.get<{kind}>({there}); }}",
                    f"{kind}* mutable_{name}() {{ return &{choice}Held.make<{kind}>({choice}, {field.number}); }}"], "", read
        return [f"bool has_{name}() const {{ return m_{name}.there; }}",
                f"const {kind}& {name}() const {{ return m_{name}.value; }}",
                f"{kind}* mutable_{name}() {{ m_{name}.there = true; return &m_{name}.value; }}"], \
            f"google::protobuf::Held<{kind}> m_{name};", read
    if field.type in TEXTS:
        return [f"const std::string& {name}() const {{ return m_{name}; }}",
                f"std::string* mutable_{name}() {{ return &m_{name}; }}",
                f"void set_{name}(std::string_view value) {{ m_{name} = value; }}"], \
            f"std::string m_{name};", f"m_{name} = fields.bytes();"
    return [f"{kind} {name}() const {{ return m_{name}; }}", f"void set_{name}({kind} value) {{ m_{name} = value; }}"], \
        f"{kind} m_{name}{{}};", f"m_{name} = {value_of(field)};"


def message(described: DescriptorProto) -> str:
    methods: list[str] = []
    members: list[str] = []
    reads: list[str] = []
    for number, choice in enumerate(described.oneof_decl):
        cases = [field for field in described.field if field.HasField("oneof_index") and field.oneof_index == number]
        names = "".join(f", {camel(field.name)} = {field.number}" for field in cases)
        kind = camel(choice.name)[1:] + "Case"
        methods += [f"enum {kind} : int {{ {choice.name.upper()}_NOT_SET = 0{names} }};",
                    f"{kind} {choice.name}_case() const {{ return static_cast<{kind}>(m_{choice.name}Case); }}"]
        members.append(f"int m_{choice.name}Case = 0; google::protobuf::HeldAny m_{choice.name}CaseHeld;")
    for field in described.field:
        choice = f"m_{described.oneof_decl[field.oneof_index].name}Case" if field.HasField("oneof_index") else ""
        accessors, member, read = repeated(field) if field.label == Field.LABEL_REPEATED else single(field, choice)
        methods += [*accessors, f"static constexpr int {camel(field.name)}FieldNumber = {field.number};"]
        members.append(member)
        reads.append(f"case {field.number}: {read} break;")
    name, newline = described.name, "\n    "
    return f"""class {name} {{
public:
    {newline.join(methods)}
    static {name} default_instance() {{ return {{}}; }}
    template <typename Arena>
    {name}* New(Arena* arena) const {{ return Arena::template Create<{name}>(arena); }}
    bool ParseFromArray(const void* data, int size) {{
        *this = {name}();
        return merge({{static_cast<const char*>(data), static_cast<std::size_t>(size)}});
    }}
    bool ParseFromString(std::string_view bytes) {{ return ParseFromArray(bytes.data(), static_cast<int>(bytes.size())); }}
    bool merge(std::string_view bytes) {{
        raftarium::base::FieldReader fields(bytes);
        while (fields.next()) switch (fields.number()) {{ {" ".join(reads)} default: break; }}
        return fields.ok();
    }}
private:
    {newline.join(members)}
}};
"""


def in_order(messages: list[DescriptorProto]) -> list[DescriptorProto]:
    """Those that others hold come first."""
    by_name = {one.name: one for one in messages}
    done: dict[str, DescriptorProto] = {}

    def add(one: DescriptorProto) -> None:
        for field in one.field:
            part = by_name.get(field.type_name.rsplit(".", 1)[-1]) if field.type == Field.TYPE_MESSAGE else None
            if part is not None and part.name not in done:
                add(part)
        done.setdefault(one.name, one)

    for each in messages:
        add(each)
    return list(done.values())


def header(file: FileDescriptorProto) -> str:
    includes = "".join(f'#include "{name.removesuffix(".proto")}.pb.h"\n' for name in file.dependency)
    parts = [*(enum(one) for one in file.enum_type), *(message(one) for one in in_order(list(file.message_type)))]
    return (f'// Made by plain_messages.py from {file.name}.\n#pragma once\n#include "google/protobuf/repeated_field.h"\n{includes}'
            f'namespace {file.package.replace(".", "::")} {{\n' + "".join(parts) + "}\n")


def main() -> None:
    folder, described = Path(sys.argv[1]), FileDescriptorSet.FromString(Path(sys.argv[2]).read_bytes())
    for file in described.file:
        path = folder / (file.name.removesuffix(".proto") + ".pb.h")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(header(file), encoding="utf-8")


if __name__ == "__main__":
    main()
