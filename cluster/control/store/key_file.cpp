// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/key_file.h"

#include "cluster/base/byte_text.h"
#include "cluster/base/json_limits.h"
#include "cluster/base/odd_characters.h"
#include "cluster/base/text_encoding.h"
#include "cluster/control/json_text.h"

#include <absl/strings/escaping.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <initializer_list>
#include <optional>
#include <string_view>
#include <unordered_map>

namespace raftarium::control {
namespace {

using nlohmann::json;

// What an encoder made of some bytes; many a short word could be that, too.
std::optional<std::string> strictBase64(const std::string& text) {
    std::string bytes;
    if (!absl::Base64Unescape(text, &bytes) || absl::Base64Escape(bytes) != text) return std::nullopt;
    return bytes;
}

struct Field {
    enum class Kind : std::uint8_t { text, null, nested };
    std::string name, text;
    Kind kind = Kind::null;
};

struct Row {
    std::size_t line = 0;   // where it begins
    bool inAnswer = false;  // in a list "kvs"
    bool isAnswer = false;  // has such a list
    std::vector<Field> fields;

    const Field* find(std::string_view name) const {
        const auto it = std::find_if(fields.begin(), fields.end(), [&](const Field& one) { return one.name == name; });
        return it == fields.end() ? nullptr : &*it;
    }
    bool hasOneOf(std::initializer_list<std::string_view> names) const {
        return std::any_of(names.begin(), names.end(), [&](std::string_view name) { return find(name) != nullptr; });
    }
};

// Takes the parser's events, and keeps no more of the file than the row that it stands in.
class RowReader final : public nlohmann::json_sax<json> {
public:
    RowReader(const JsonText& text, std::vector<StoredKey>& out) : m_text(text), m_out(out) {}

    std::size_t line() const { return m_line; }
    const base::Text& problem() const { return m_problem; }
    bool truncated() const { return m_truncated; }
    bool finish();  // when all was read

    bool null() override { return value(Field::Kind::null, {}); }
    bool boolean(bool one) override { return value(Field::Kind::text, one ? "true" : "false"); }
    // The parser calls this for what begins with a minus sign.
    bool number_integer(number_integer_t one) override {
        return value(Field::Kind::text, one == 0 ? "-0" : std::to_string(one));
    }
    bool number_unsigned(number_unsigned_t one) override { return value(Field::Kind::text, std::to_string(one)); }
    // As it was written, but for the point, which the parser replaces by that of the program's language.
    bool number_float(number_float_t, const string_t& written) override {
        std::string text = written;
        const std::size_t point = text.find_first_not_of("0123456789+-eE");
        if (point != std::string::npos) text[point] = '.';
        return value(Field::Kind::text, std::move(text));
    }
    bool string(string_t& one) override { return value(Field::Kind::text, std::move(one)); }
    bool binary(binary_t&) override { return false; }

    bool start_object(std::size_t) override;
    bool key(string_t& name) override;
    bool end_object() override;
    bool start_array(std::size_t) override;
    bool end_array() override;
    bool parse_error(std::size_t, const std::string&, const nlohmann::detail::exception& error) override;

private:
    enum class Level : std::uint8_t { list, row, answer };

    bool refuse(std::size_t line, base::Text problem) {
        m_line = line;
        m_problem = std::move(problem);
        return false;
    }
    bool value(Field::Kind kind, std::string text);
    bool checkDepth();
    bool take(const Row& row);
    bool takeAll(Row& row);
    bool bytesOf(const Row& row, std::string_view name, bool coded, std::optional<std::string>& out);
    bool checkText(std::size_t line, const Field& field);

    const JsonText& m_text;
    std::vector<StoredKey>& m_out;
    std::vector<Level> m_levels;
    std::vector<Row> m_rows;    // one, or two within an answer of etcdctl
    std::size_t m_skipped = 0;  // so deep in something that is not looked at
    std::size_t m_line = 0;
    base::Text m_problem;
    bool m_truncated = false;
    // Rows with etcd's revisions that stand outside its answer: taken out of it as they were, or decoded by somebody.
    std::vector<std::size_t> m_fromEtcd;
};

bool RowReader::value(Field::Kind kind, std::string text) {
    if (m_skipped > 0) return true;
    if (m_levels.empty() || m_levels.back() != Level::row)
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "found a value without a key"), {}});
    Field& field = m_rows.back().fields.back();
    field.kind = kind;
    field.text = std::move(text);
    return true;
}

bool RowReader::checkDepth() {
    if (m_levels.size() + m_skipped < std::size_t{base::kJsonDepthMax}) return true;
    return refuse(m_text.line(),
                  {RAFTARIUM_TEXT("Control", "the JSON is nested more than {0} levels deep"), {base::kJsonDepthMax}});
}

bool RowReader::start_object(std::size_t) {
    if (!checkDepth()) return false;
    const bool isValue = !m_levels.empty() && m_levels.back() == Level::row;
    if (m_skipped > 0 || isValue) {
        if (m_skipped++ == 0) m_rows.back().fields.back().kind = Field::Kind::nested;
        return true;
    }
    Row row;
    row.line = m_text.line();
    row.inAnswer = !m_levels.empty() && m_levels.back() == Level::answer;
    m_rows.push_back(std::move(row));
    m_levels.push_back(Level::row);
    return true;
}

bool RowReader::key(string_t& name) {
    if (m_out.size() >= base::kKeyFileKeysMax || m_rows.back().fields.size() >= base::kKeyFileKeysMax)
        return refuse(m_text.line(),
                      {RAFTARIUM_TEXT("Control", "the file has more than {0} keys; split it into smaller files"),
                       {base::kKeyFileKeysMax}});
    if (m_skipped == 0) m_rows.back().fields.push_back({std::move(name), {}, Field::Kind::null});
    return true;
}

bool RowReader::start_array(std::size_t) {
    if (!checkDepth()) return false;
    if (m_skipped > 0) {
        ++m_skipped;
    } else if (m_levels.empty()) {
        m_levels.push_back(Level::list);
    } else if (m_levels.back() != Level::row) {
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "found a nested list"), {}});
    } else if (Row& row = m_rows.back(); row.fields.back().name == "kvs" && !row.inAnswer) {
        row.isAnswer = true;
        m_levels.push_back(Level::answer);
    } else {
        row.fields.back().kind = Field::Kind::nested;
        m_skipped = 1;
    }
    return true;
}

bool RowReader::end_array() {
    if (m_skipped > 0)
        --m_skipped;
    else
        m_levels.pop_back();
    return true;
}

bool RowReader::end_object() {
    if (m_skipped > 0) {
        --m_skipped;
        return true;
    }
    m_levels.pop_back();
    Row row = std::move(m_rows.back());
    m_rows.pop_back();
    // Without keys etcdctl prints no list.
    const Field* const header = row.find("header");
    const bool isEmptyAnswer = header != nullptr && header->kind == Field::Kind::nested &&
                               std::all_of(row.fields.begin(), row.fields.end(), [](const Field& one) {
                                   return one.name == "header" || one.name == "count" || one.name == "more";
                               });
    if (const Field* const more = row.find("more"); row.isAnswer && more != nullptr && more->text == "true")
        m_truncated = true;
    if (row.isAnswer || isEmptyAnswer) return true;
    if (row.inAnswer || row.hasOneOf({"key", "key64", "value", "value64"})) return take(row);
    return takeAll(row);
}

bool RowReader::checkText(std::size_t line, const Field& field) {
    if (field.kind == Field::Kind::nested)
        return refuse(line, {RAFTARIUM_TEXT("Control",
                                            "\"{0}\" contains an object or a list; to store that JSON as the key's "
                                            "value, write it as a quoted string"),
                             {base::byteTextBegin(field.name, 60)}});
    if (field.kind == Field::Kind::null)
        return refuse(line, {RAFTARIUM_TEXT("Control", "\"{0}\" is null; write an empty value as {1}"),
                             {base::byteTextBegin(field.name, 60), "\"\""}});
    return true;
}

// Leaves `out` empty if there is no such field.
bool RowReader::bytesOf(const Row& row, std::string_view name, bool coded, std::optional<std::string>& out) {
    const Field* field = row.find(name);
    if (field == nullptr) {
        field = row.find(std::string(name) + "64");
        coded = true;
    }
    if (field == nullptr) return true;
    if (!checkText(row.line, *field)) return false;
    const bool twice = std::count_if(row.fields.begin(), row.fields.end(), [&](const Field& one) {
                           return one.name == field->name && one.text != field->text;
                       }) > 0;
    if (twice)
        return refuse(
            row.line,
            {RAFTARIUM_TEXT("Control", "\"{0}\" appears twice in one object, with different values"), {field->name}});
    out.emplace();
    if (!coded)
        *out = field->text;
    else if (!absl::Base64Unescape(field->text, &*out))
        return refuse(row.line,
                      {RAFTARIUM_TEXT("Control", "the row's \"{0}\" field is not valid Base64"), {field->name}});
    return true;
}

// An object with a field for the key, and one for the value.
bool RowReader::take(const Row& row) {
    std::optional<std::string> key, value;
    if (!bytesOf(row, "key", row.inAnswer, key) || !bytesOf(row, "value", row.inAnswer, value)) return false;
    const bool ofEtcd = row.hasOneOf({"create_revision", "mod_revision", "createRevision", "modRevision"});
    const bool mayLackValue = row.inAnswer || ofEtcd;  // etcd leaves out an empty one
    for (const auto& [found, name] : {std::pair(key && !key->empty(), "key"), {value || mayLackValue, "value"}})
        if (!found) return refuse(row.line, {RAFTARIUM_TEXT("Control", "the row has no string field \"{0}\""), {name}});
    if (ofEtcd && !row.inAnswer) m_fromEtcd.push_back(m_out.size());
    const Field* const lease = row.find("lease");
    const bool omitted = !value;
    m_out.push_back({std::move(*key), std::move(value).value_or(""), lease != nullptr && lease->text != "0", omitted});
    return true;
}

// If all of them can be Base64, they are.
bool RowReader::finish() {
    const auto isCoded = [&](std::size_t at) { return strictBase64(m_out[at].key) && strictBase64(m_out[at].value); };
    if (!std::all_of(m_fromEtcd.begin(), m_fromEtcd.end(), isCoded)) return true;
    for (const std::size_t at : m_fromEtcd) {
        StoredKey& one = m_out[at];
        std::string key = *strictBase64(one.key);
        if (!base::isValidUtf8(key))
            return refuse(m_text.line(), {RAFTARIUM_TEXT("Control",
                                                         "cannot tell whether the key \"{0}\" is plain text or Base64; "
                                                         "import etcdctl's complete output, including \"kvs\""),
                                          {base::byteTextBegin(one.key, 60)}});
        one.key = std::move(key);
        one.value = *strictBase64(one.value);
    }
    return true;
}

// An object with a field for each key.
bool RowReader::takeAll(Row& row) {
    std::unordered_map<std::string_view, std::string_view> seen;
    for (const Field& field : row.fields) {
        if (field.name.empty()) return refuse(row.line, {RAFTARIUM_TEXT("Control", "a key is empty"), {}});
        if (!checkText(row.line, field)) return false;
        if (const auto [other, isNew] = seen.emplace(field.name, field.text); !isNew && other->second != field.text)
            return refuse(row.line,
                          {RAFTARIUM_TEXT("Control", "\"{0}\" appears twice in one object, with different values"),
                           {base::byteTextBegin(field.name, 60)}});
    }
    for (Field& field : row.fields) m_out.push_back({std::move(field.name), std::move(field.text), false});
    return true;
}

bool RowReader::parse_error(std::size_t, const std::string&, const nlohmann::detail::exception& error) {
    const std::string_view character = m_text.last(), reason = error.what();
    // A bracket is missing: that shows at the next row, or at the end of the file.
    if (!m_rows.empty() && (character.empty() || character == "{"))
        return refuse(m_rows.back().line, {RAFTARIUM_TEXT("Control", "the object that starts here is not closed"), {}});
    if (character.empty()) return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "unexpected end of file"), {}});
    if (reason.find("UTF-8") != std::string_view::npos)
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "the file is not valid UTF-8: save it as UTF-8"), {}});
    if (character == "\n" || character == "\r")
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "a string is missing its closing quote"), {}});
    if (character == "\"")
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "a comma or colon is missing before a string"), {}});
    if (character == std::string_view("\0", 1))
        return refuse(
            m_text.line(),
            {RAFTARIUM_TEXT("Control", "the file is binary. If it is a snapshot, open it in the app and click Restore"),
             {}});
    if (character == "/" || character == "#")
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "JSON does not allow comments"), {}});
    if (reason.find("overflow") != std::string_view::npos)
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "a number is too large: write it as a string"), {}});
    if (const auto odd = base::oddCharacterAt(character))
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "{0} is not allowed here"), {odd->name}});
    return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "{0} is not allowed here"),
                                  {"\"" + base::byteTextBegin(character, 20) + "\""}});
}

}  // namespace

BytesField bytesField(const std::string& name, std::string_view bytes) {
    if (base::isValidUtf8(bytes)) return {name, std::string(bytes)};
    return {name + "64", absl::Base64Escape({bytes.data(), bytes.size()})};
}

std::string keyFileLine(std::string_view key, std::string_view value, std::int64_t lease) {
    json object = json::object();
    bytesField("key", key).addTo(object);
    bytesField("value", value).addTo(object);
    if (lease != 0) object["lease"] = lease;
    return object.dump() + "\n";
}

base::Result<std::vector<StoredKey>> readKeys(std::istream& in, const std::string& path, bool* truncated) {
    std::vector<StoredKey> out;
    JsonText text(in);
    std::istream stream(&text);
    RowReader rows(text, out);
    bool good = true;
    while (good && text.toNextValue()) good = json::sax_parse(stream, &rows, json::input_format_t::json, false);
    if (text.tooLarge())
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Control", "{0} is larger than {1} GiB; split it into smaller files"),
                               {path, base::kKeyFileBytesMax >> 30}});
    if (!good || !rows.finish())
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control",
                            "{0}, line {1}: {2}. Supported formats: rows such as {3}, one per line or in a list; an "
                            "object of keys and values such as {4}; or the output of '{5}'"),
             {path, rows.line(), rows.problem(), R"({"key":"app/theme","value":"dark"})", R"({"app/theme":"dark"})",
              "etcdctl get --prefix app/ -w json"}});
    if (in.bad())
        return base::sayError(base::Errc::ioError,
                              {RAFTARIUM_TEXT("Control", "{0} cannot be read: {1}"), {path, std::strerror(EIO)}});
    if (out.empty())
        return base::sayError(base::Errc::invalidArgument, {RAFTARIUM_TEXT("Control", "{0} contains no keys"), {path}});
    if (truncated != nullptr) *truncated = rows.truncated();
    return out;
}

base::Result<std::vector<StoredKey>> readKeyFile(const std::string& path, bool* truncated) {
    std::ifstream in;
    if (auto opened = openText(path, in); !opened) return opened.error();
    return readKeys(in, path, truncated);
}

}  // namespace raftarium::control
