// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/json_messages.h"

#include "cluster/common/base/numbers.h"
#include "cluster/server/rpc/api/message_schema.h"

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>
#include <google/protobuf/message.h>
#include <google/protobuf/util/json_util.h>
#include <google/protobuf/util/type_resolver.h>
#include <google/protobuf/util/type_resolver_util.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <memory>

namespace raftarium::rpc {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;
using JsonValue = nlohmann::json;

constexpr std::string_view kSpaces = " \t\r\n";

base::Error bad(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

// --- Values --------------------------------------------------------------------------------------------------------

// The parser rejects numbers beyond a double, which Go accepts in fields that it skips. Such a number is therefore
// rewritten as an object with this one key, whose value is the number's text.
constexpr const char* kHugeNumberKey = "#number";

const std::string* hugeNumberIn(const JsonValue& value) {
    if (!value.is_object() || value.size() != 1 || value.begin().key() != kHugeNumberKey) return nullptr;
    return value.front().get_ptr<const std::string*>();
}

base::Error wrongKind(const JsonValue& value, const char* wanted) {
    std::string kind = value.type_name();
    if (const std::string* number = hugeNumberIn(value)) {
        const std::string_view type = wanted;
        kind = type.starts_with("int") || type.starts_with("uint") ? "number " + *number : "number";
    }
    if (kind == "boolean") kind = "bool";
    if (value.is_number_float()) kind += ' ' + value.dump();
    return bad(absl::StrCat("json: cannot unmarshal ", kind, " into Go value of type ", wanted));
}

// Returns the offset at which Go's decoder reports the error.
std::size_t base64Fault(std::string_view text) {
    std::size_t digits = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (c == '\r' || c == '\n') continue;
        const std::size_t place = digits % 4;
        if (c == '=' && place >= 2) return place == 3 ? i + 1 : std::min(i + 1, text.size());
        if (!absl::ascii_isalnum(static_cast<unsigned char>(c)) && c != '+' && c != '/') return i;
        ++digits;
    }
    return text.size() - digits % 4;
}

// Requires padding, unlike protobuf and Abseil. Otherwise plain text sent by mistake would often decode as base64.
base::Result<std::string> readBase64(const std::string& text) {
    std::string plain = text;
    std::erase_if(plain, [](char c) { return c == '\r' || c == '\n'; });
    std::string out;
    const bool clean = plain.size() % 4 == 0 && plain.find_first_of(" \t\v\f.") == std::string::npos;
    if (clean && absl::Base64Unescape(plain, &out)) return out;
    return bad(absl::StrCat("illegal base64 data at input byte ", base64Fault(text)));
}

template <typename T>
base::Result<T> readNumber(const JsonValue& value, const char* goType) {
    if (value.is_string()) {
        const auto& text = value.get_ref<const std::string&>();
        if (const auto number = base::parseNumber<T>(text)) return *number;
        if (text.empty()) return bad("unexpected end of JSON input");
        if (!absl::ascii_isdigit(static_cast<unsigned char>(text[0])) && text[0] != '-')
            return bad(absl::StrCat("invalid character '", text.substr(0, 1), "' looking for beginning of value"));
        return bad(absl::StrCat("json: cannot unmarshal number ", text, " into Go value of type ", goType));
    }
    if (value.is_number_unsigned()) {
        const auto number = value.get<std::uint64_t>();
        if (number <= static_cast<std::uint64_t>(std::numeric_limits<T>::max())) return static_cast<T>(number);
    } else if (value.is_number_integer()) {
        const auto number = value.get<std::int64_t>();
        if (std::is_signed_v<T> && number >= static_cast<std::int64_t>(std::numeric_limits<T>::min()))
            return static_cast<T>(number);
    } else {
        return wrongKind(value, goType);
    }
    return bad(absl::StrCat("json: cannot unmarshal number ", value.dump(), " into Go value of type ", goType));
}

base::Result<int> readEnum(const JsonValue& value, const google::protobuf::EnumDescriptor& type) {
    if (!value.is_string()) return readNumber<std::int32_t>(value, "protoreflect.EnumNumber");
    const auto& name = value.get_ref<const std::string&>();
    const auto* known = type.FindValueByName(name);
    if (known != nullptr) return known->number();
    std::string typeName(type.full_name());  // Go joins the names of nested types differently
    if (type.containing_type() != nullptr) typeName[typeName.rfind('.')] = '_';
    return bad(absl::StrCat("unknown value ", jsonText(name), " for enum ", typeName));
}

// --- Messages ------------------------------------------------------------------------------------------------------

base::Status readMessage(const JsonValue& in, Message& out);

// Sets a field, or appends to a repeated field.
class FieldWriter {
public:
    FieldWriter(Message& message, const FieldDescriptor& field)
        : m_message(message), m_reflection(*message.GetReflection()), m_field(field) {}

    base::Status read(const JsonValue& value) {
        switch (m_field.cpp_type()) {
            case FieldDescriptor::CPPTYPE_MESSAGE:
                return readMessage(value, m_field.is_repeated() ? *m_reflection.AddMessage(&m_message, &m_field)
                                                                : *m_reflection.MutableMessage(&m_message, &m_field));
            case FieldDescriptor::CPPTYPE_BOOL:
                if (!value.is_boolean()) return wrongKind(value, "bool");
                m_reflection.SetBool(&m_message, &m_field, value.get<bool>());
                return {};
            case FieldDescriptor::CPPTYPE_INT64:
                return put(readNumber<std::int64_t>(value, "int64"), &Reflection::SetInt64, &Reflection::AddInt64);
            case FieldDescriptor::CPPTYPE_UINT64:
                return put(readNumber<std::uint64_t>(value, "uint64"), &Reflection::SetUInt64, &Reflection::AddUInt64);
            case FieldDescriptor::CPPTYPE_INT32:
                return put(readNumber<std::int32_t>(value, "int32"), &Reflection::SetInt32, &Reflection::AddInt32);
            case FieldDescriptor::CPPTYPE_UINT32:
                return put(readNumber<std::uint32_t>(value, "uint32"), &Reflection::SetUInt32, &Reflection::AddUInt32);
            case FieldDescriptor::CPPTYPE_ENUM:
                return put(readEnum(value, *m_field.enum_type()), &Reflection::SetEnumValue, &Reflection::AddEnumValue);
            case FieldDescriptor::CPPTYPE_STRING:
                if (!value.is_string()) return wrongKind(value, isText(m_field) ? "string" : "[]uint8");
                return put(isText(m_field) ? base::Result<std::string>(value.get<std::string>())
                                           : readBase64(value.get_ref<const std::string&>()),
                           static_cast<decltype(&Reflection::AddString)>(&Reflection::SetString),
                           &Reflection::AddString);
            default:
                return bad("the field " + std::string(m_field.name()) + " cannot be set in JSON");
        }
    }

private:
    template <typename T, typename Set, typename Add>
    base::Status put(base::Result<T> value, Set set, Add add) {
        if (!value) return value.error();
        if (m_field.is_repeated())
            (m_reflection.*add)(&m_message, &m_field, std::move(*value));
        else
            (m_reflection.*set)(&m_message, &m_field, std::move(*value));
        return {};
    }

    Message& m_message;
    const Reflection& m_reflection;
    const FieldDescriptor& m_field;
};

base::Status readMessage(const JsonValue& in, Message& out) {
    if (in.is_null()) return {};
    if (!in.is_object() || hugeNumberIn(in) != nullptr) return wrongKind(in, "map[string]json.RawMessage");
    const Descriptor& type = *out.GetDescriptor();
    for (int i = 0; i < type.field_count(); ++i) {
        const FieldDescriptor& field = *type.field(i);
        auto found = in.find(field.json_name());
        if (found == in.end()) found = in.find(field.name());
        if (found == in.end() || found->is_null()) continue;
        FieldWriter writer(out, field);
        if (!field.is_repeated()) {
            if (base::Status read = writer.read(*found); !read) return read;
            continue;
        }
        if (!found->is_array()) return wrongKind(*found, "[]json.RawMessage");
        for (const JsonValue& each : *found)
            if (base::Status read = writer.read(each); !read) return read;
    }
    return {};
}

// --- Text ----------------------------------------------------------------------------------------------------------

struct Value {
    std::string_view text;
    bool complete = false;
    bool tooDeep = false;
    bool tooManyValues = false;
};

// Finds the first value in the text, which must not start with whitespace.
Value firstValue(std::string_view text) {
    std::size_t depth = 0;
    std::size_t values = 1;
    bool quoted = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (!quoted && (c == ',' || c == '{' || c == '[') && ++values > JsonRequests::kValuesMax)
            return {.text = text, .tooManyValues = true};
        if (quoted) {
            if (c == '\\') ++i;
            if (c == '"') quoted = false;
        } else if (c == '"') {
            quoted = true;
        } else if (c == '{' || c == '[') {
            if (++depth > JsonRequests::kDepthMax) return {.text = text, .tooDeep = true};
            continue;
        } else if ((c == '}' || c == ']') && depth > 0) {
            --depth;
        } else if (depth > 0 || kSpaces.find(c) == std::string_view::npos) {
            continue;
        }
        if (depth == 0 && !quoted) return {.text = text.substr(0, i + 1), .complete = true};
    }
    return {text};
}

// Describes the syntax error in invalid JSON.
base::Error syntaxError(std::string_view text, std::size_t byte) {
    if (byte == 0 || byte > text.size()) return bad("unexpected EOF");
    const std::size_t at = byte - 1;
    const std::size_t before = at == 0 ? std::string_view::npos : text.find_last_not_of(kSpaces, at - 1);
    const std::string wrong = text[at] == '\'' ? "\\'" : std::string(text.substr(at, 1));
    const std::string character = absl::StrCat("invalid character '", wrong, "'");
    if (before == std::string_view::npos || text[before] == ':' || text[before] == '[')
        return bad(character + " looking for beginning of value");
    if (text[before] == '{') return bad(character + " looking for beginning of object key string");
    return bad(absl::StrCat(character, " at byte ", byte, " of the JSON text"));
}

bool isHugeNumber(std::string_view token) {
    if (token.starts_with('-')) token.remove_prefix(1);
    const auto digitAt = [token](std::size_t at) {
        return at < token.size() && absl::ascii_isdigit(static_cast<unsigned char>(token[at]));
    };
    // SimpleAtod also accepts ".1", "01" and "1.", which JSON does not.
    const std::size_t point = token.find('.');
    if (!digitAt(0) || (token[0] == '0' && digitAt(1)) || (point != std::string_view::npos && !digitAt(point + 1)))
        return false;
    double number = 0;
    return absl::SimpleAtod({token.data(), token.size()}, &number) && std::isinf(number);
}

std::string withHugeNumbersWrapped(std::string_view text) {
    std::string out;
    for (std::size_t at = 0; at < text.size();) {
        std::size_t end = at + 1;
        if (text[at] == '"') {
            while (end < text.size() && text[end] != '"') end += text[end] == '\\' ? 2U : 1U;
            ++end;
        } else {
            end = std::max(end, std::min(text.find_first_not_of("+-.0123456789eE", at), text.size()));
        }
        const std::string_view token = text.substr(at, end - at);
        if (isHugeNumber(token))
            absl::StrAppend(&out, "{\"", kHugeNumberKey, "\":\"", std::string(token), "\"}");
        else
            out += token;
        at = end;
    }
    return out;
}

base::Status parseJsonText(std::string_view text, JsonValue& out, bool wrapped = false) {
    try {
        out = JsonValue::parse(text);
        return {};
    } catch (const JsonValue::parse_error& error) {
        return syntaxError(text, error.byte);
    } catch (const JsonValue::out_of_range&) {
        if (wrapped) return bad("the JSON text has a malformed number");
    }
    return parseJsonText(withHugeNumbersWrapped(text), out, true);
}

}  // namespace

bool JsonRequests::hasNext() const {
    const Value value = firstValue(m_left.substr(std::min(m_left.find_first_not_of(kSpaces), m_left.size())));
    return value.complete || value.tooDeep || value.tooManyValues;
}

base::Result<std::optional<std::string>> JsonRequests::next(const Descriptor& type) {
    m_left.remove_prefix(std::min(m_left.find_first_not_of(kSpaces), m_left.size()));
    if (m_left.empty()) return std::optional<std::string>();
    const Value value = firstValue(m_left);
    if (value.tooDeep) return bad(absl::StrCat("the JSON text is nested deeper than ", kDepthMax, " levels"));
    if (value.tooManyValues) return bad(absl::StrCat("the JSON text has more than ", kValuesMax, " values"));
    m_left.remove_prefix(value.text.size());
    JsonValue json;
    if (const base::Status parsed = parseJsonText(value.text, json); !parsed) return parsed.error();
    const std::unique_ptr<Message> message(
        google::protobuf::MessageFactory::generated_factory()->GetPrototype(&type)->New());
    if (const base::Status read = readMessage(json, *message); !read) return read.error();
    return std::optional(message->SerializeAsString());
}

namespace {

constexpr const char* kTypePrefix = "type.googleapis.com";

// Describes etcd's messages to protobuf's writer.
class Schema {
public:
    Schema() {
        for (const char* file : {"proto/etcd/kv.proto", "proto/etcd/auth.proto", "proto/etcd/rpc.proto",
                                 "proto/etcd/lock.proto", "proto/etcd/election.proto"})
            add(*google::protobuf::DescriptorPool::generated_pool()->FindFileByName(file));
        m_resolver.reset(google::protobuf::util::NewTypeResolverForDescriptorPool(kTypePrefix, &m_pool));
    }
    google::protobuf::util::TypeResolver& resolver() const { return *m_resolver; }

private:
    void add(const google::protobuf::FileDescriptor& file) {
        if (m_pool.FindFileByName(file.name()) != nullptr) return;
        for (int i = 0; i < file.dependency_count(); ++i) add(*file.dependency(i));
        m_pool.BuildFile(describe(file));
    }
    google::protobuf::DescriptorPool m_pool;
    std::unique_ptr<google::protobuf::util::TypeResolver> m_resolver;
};

}  // namespace

bool appendJson(const Descriptor& type, std::string_view bytes, std::string& out) {
    static const Schema schema;
    google::protobuf::util::JsonPrintOptions options;
    options.preserve_proto_field_names = true;
    std::string json;
    const auto written = google::protobuf::util::BinaryToJsonString(
        &schema.resolver(), absl::StrCat(kTypePrefix, "/", type.full_name()), std::string(bytes), &json, options);
    if (!written.ok()) return false;
    // Go's encoder also escapes this character.
    if (json.find('&') != std::string::npos) absl::StrReplaceAll({{"&", "\\u0026"}}, &json);
    out += json;
    return true;
}

std::string jsonText(std::string_view text) {
    const std::string quoted = JsonValue(text).dump(-1, ' ', false, JsonValue::error_handler_t::replace);
    return absl::StrReplaceAll(quoted, {{"&", "\\u0026"}, {"<", "\\u003c"}, {">", "\\u003e"}});
}

}  // namespace raftarium::rpc
