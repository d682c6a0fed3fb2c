// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file has readKeys() and readKeyFile() of key_file.h. It parses the JSON, and KeyShapes decides what that means.
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/common/base/odd_characters.h"
#include "cluster/common/base/text_encoding.h"
#include "cluster/control/json_text.h"
#include "cluster/control/store/key_file.h"
#include "cluster/control/store/key_shapes.h"
#include "cluster/control/store/omitted_values.h"

#include <absl/strings/ascii.h>
#include <nlohmann/json.hpp>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <numeric>
#include <string_view>

namespace raftarium::control {
namespace {

using nlohmann::json;

// RowReader turns the parser's events into objects, and passes each one on as soon as it ends.
class RowReader final : public nlohmann::json_sax<json> {
public:
    using Field = KeyFileField;
    using Place = KeyFileObject::Place;

    RowReader(const JsonText& text, KeyShapes& shapes) : m_text(text), m_shapes(shapes) {}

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
    enum class Level : std::uint8_t { row, list, kvs, fieldList };

    bool refuse(std::size_t line, base::Text problem) { return m_shapes.reject(line, std::move(problem)); }
    bool refuseOtherFormat() {
        return refuse(
            m_text.line(),
            {RAFTARIUM_TEXT("Control", "the file is not JSON; convert CSV, YAML or plain text to JSON first"), {}});
    }
    bool value(Field::Kind kind, std::string text);
    bool checkDepth();

    const JsonText& m_text;
    KeyShapes& m_shapes;
    std::vector<Level> m_levels;
    std::vector<KeyFileObject> m_rows;  // the objects that are open
    std::size_t m_skipped = 0;          // so deep in something that is not looked at
    std::size_t m_innerObjects = 0;     // those that are kept in a field
    std::size_t m_firstKeyOfResponse = 0;
    bool m_hasBegun = false;
};

bool RowReader::value(Field::Kind kind, std::string text) {
    if (m_skipped > 0) return true;
    if (!m_hasBegun) return refuseOtherFormat();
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
    m_hasBegun = true;
    Place place = Place::top;
    if (m_skipped > 0) {
        ++m_skipped;
    } else if (!m_levels.empty() && m_levels.back() == Level::row) {
        Field& field = m_rows.back().fields.back();
        field.kind = Field::Kind::object;
        place = Place::field;
        if (field.role != FieldRole::header || m_rows.size() > 1) m_skipped = 1;
    } else if (!m_levels.empty()) {
        place = m_levels.back() == Level::list  ? Place::list
                : m_levels.back() == Level::kvs ? Place::kvs
                                                : Place::field;
    }
    if (m_skipped > 0) return true;
    m_rows.push_back({m_text.line(), place});
    m_levels.push_back(Level::row);
    return true;
}

bool RowReader::key(string_t& name) {
    if (m_shapes.file().keys.size() >= base::kKeyFileKeysMax || m_rows.back().fields.size() >= base::kKeyFileKeysMax ||
        m_innerObjects >= base::kKeyFileKeysMax)
        return refuse(m_text.line(),
                      {RAFTARIUM_TEXT("Control", "the file has more than {0} keys; split it into smaller files"),
                       {base::kKeyFileKeysMax}});
    if (m_skipped > 0) return true;
    const FieldRole role = roleOfField(name);
    m_rows.back().fields.push_back({.name = std::move(name), .role = role});
    return true;
}

bool RowReader::start_array(std::size_t) {
    if (!checkDepth()) return false;
    if (m_skipped > 0) {
        ++m_skipped;
    } else if (m_levels.empty()) {
        m_hasBegun = true;
        m_levels.push_back(Level::list);
    } else if (m_levels.back() != Level::row) {
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "found a nested list"), {}});
    } else {
        Field& field = m_rows.back().fields.back();
        field.kind = Field::Kind::list;
        if (field.role == FieldRole::kvs && m_rows.size() == 1) {
            m_levels.push_back(Level::kvs);
            m_firstKeyOfResponse = m_shapes.file().keys.size();
        } else if (field.role == FieldRole::doubtfulKeys || field.role == FieldRole::otherValues) {
            m_levels.push_back(Level::fieldList);
        } else {
            m_skipped = 1;
        }
    }
    return true;
}

bool RowReader::end_array() {
    if (m_skipped > 0) {
        --m_skipped;
        return true;
    }
    std::vector<StoredKey>& keys = m_shapes.file().keys;
    if (m_levels.back() == Level::kvs) {
        std::vector<std::size_t> rows(keys.size() - m_firstKeyOfResponse);
        std::iota(rows.begin(), rows.end(), m_firstKeyOfResponse);
        resolveOmittedValues(keys, rows);
    }
    m_levels.pop_back();
    return true;
}

bool RowReader::end_object() {
    if (m_skipped > 0) {
        --m_skipped;
        return true;
    }
    m_levels.pop_back();
    KeyFileObject object = std::move(m_rows.back());
    m_rows.pop_back();
    if (object.place != Place::field) return m_shapes.add(std::move(object));
    if (object.fields.empty()) return true;
    ++m_innerObjects;
    m_rows.back().fields.back().objects.push_back(std::move(object));
    return true;
}

// Whether the parser stopped in a word or just after one, as it does for {"a":hello} and {"a":tru}.
bool stoppedAtBareWord(std::string_view reason, std::string_view character) {
    if (!reason.ends_with("invalid literal")) return false;
    return character.empty() || absl::ascii_isalnum(static_cast<unsigned char>(character.front())) ||
           std::string_view(",:}]\"' \t\r\n").find(character) != std::string_view::npos;
}

bool RowReader::parse_error(std::size_t, const std::string&, const nlohmann::detail::exception& error) {
    const std::string_view character = m_text.last(), message = error.what();
    const std::string_view reason = message.substr(0, message.find("; last read"));  // the rest quotes the file
    const auto mentions = [reason](std::string_view words) { return reason.find(words) != std::string_view::npos; };
    const bool isBinary = character == std::string_view("\0", 1);
    if (!m_hasBegun && !isBinary && character != "/") return refuseOtherFormat();
    if (!character.empty() && mentions("surrogate"))
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control",
                                                     "a string has only one half of a Unicode surrogate pair; complete "
                                                     "or remove the escape between {0} and {1}"),
                                      {R"(\ud800)", R"(\udfff)"}});
    if (!character.empty() && (mentions("after backslash") || mentions("hex digits")))
        return refuse(
            m_text.line(),
            {RAFTARIUM_TEXT(
                 "Control",
                 "a backslash in a string does not start a valid escape; write a literal backslash twice, as in {0}"),
             {R"("C:\\dir")"}});
    if (stoppedAtBareWord(reason, character))
        return refuse(m_text.line(),
                      {m_levels.empty() ? RAFTARIUM_TEXT("Control", "other text follows the JSON; remove it")
                                        : RAFTARIUM_TEXT("Control", "found a word without double quotes around it"),
                       {}});
    // A bracket is missing: that shows at the next row, or at the end of the file.
    if (!m_rows.empty() && (character.empty() || character == "{"))
        return refuse(
            m_rows.back().line,
            {RAFTARIUM_TEXT("Control", "the object that starts here is not closed, so the file may be truncated"), {}});
    if (character.empty()) return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "unexpected end of file"), {}});
    if (mentions("UTF-8"))
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "the file is not valid UTF-8: save it as UTF-8"), {}});
    if (character == "\n" || character == "\r")
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "a string is missing its closing quote"), {}});
    if (character == "\"")
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "a comma or colon is missing before a string"), {}});
    if (isBinary)
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control",
                                                     "the file is not UTF-8 text. If it is JSON, save it as UTF-8. If "
                                                     "it is a snapshot, open it in the app and click Restore"),
                                      {}});
    if (character == "/" || character == "#")
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "JSON does not allow comments"), {}});
    if (mentions("overflow"))
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "a number is too large: write it as a string"), {}});
    if (const auto odd = base::oddCharacterAt(character))
        return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "{0} is not allowed here"), {odd->name}});
    return refuse(m_text.line(), {RAFTARIUM_TEXT("Control", "{0} is not allowed here"),
                                  {"\"" + base::byteTextBegin(character, 20) + "\""}});
}

}  // namespace

base::Result<KeyFile> readKeys(std::istream& in, const std::string& path) {
    JsonText text(in);
    std::istream stream(&text);
    KeyShapes shapes;
    RowReader rows(text, shapes);
    bool good = true;
    while (good && text.toNextValue()) good = json::sax_parse(stream, &rows, json::input_format_t::json, false);
    if (text.tooLarge())
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Control", "{0} is larger than {1} GiB; split it into smaller files"),
                               {path, base::kKeyFileBytesMax >> 30}});
    if (!good || !shapes.finish())
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control",
                            "{0}, line {1}: {2}. Supported formats: rows such as {3}, one per line or in a list; a map "
                            "of keys to values such as {4}; or the output of '{5}' or '{6}'"),
             {path, shapes.line(), shapes.problem(), R"({"key":"app/theme","value":"dark"})", R"({"app/theme":"dark"})",
              "etcdctl get --prefix app/ -w json", "consul kv export"}});
    if (in.bad())
        return base::sayError(base::Errc::ioError,
                              {RAFTARIUM_TEXT("Control", "{0} cannot be read: {1}"), {path, std::strerror(EIO)}});
    if (shapes.file().keys.empty())
        return base::sayError(base::Errc::invalidArgument, {RAFTARIUM_TEXT("Control", "{0} contains no keys"), {path}});
    return std::move(shapes.file());
}

base::Result<KeyFile> readKeyFile(const std::string& path) {
    std::ifstream in;
    if (auto opened = openText(path, in); !opened) return opened.error();
    return readKeys(in, path);
}

}  // namespace raftarium::control
