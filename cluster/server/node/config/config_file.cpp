// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/config_file.h"

#include "cluster/common/yaml/yaml_characters.h"
#include "cluster/common/yaml/yaml_document.h"
#include "cluster/server/node/config/flag_table.h"
#include "cluster/server/node/config/ignored_flags.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <cerrno>
#include <cmath>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <limits>
#include <map>
#include <string_view>
#include <yaml-cpp/yaml.h>

namespace raftarium::node {
namespace {

// What stands before a key of a section in the name of its flag; the first that makes one of a flag counts.
const std::vector<std::string_view>& prefixesOf(const std::string& section) {
    static const std::map<std::string, std::vector<std::string_view>> prefixes = {
        {"", {""}},
        {"client-transport-security", {"", "client-cert-"}},
        {"peer-transport-security", {"peer-", "peer-cert-"}},
        {"socket-options", {"socket-"}},
        {"discovery-config", {"discovery-"}},
    };
    static const std::vector<std::string_view> kNone;
    const auto found = prefixes.find(section.substr(0, section.find(':')));
    return found == prefixes.end() ? kNone : found->second;
}

const Flag* flagOf(const std::string& section, const std::string& key) {
    for (const std::string_view prefix : prefixesOf(section))
        if (const Flag* flag = findFlag(std::string(prefix) + key)) return flag;
    return nullptr;
}

// A list as people type it behind a flag. YAML has more words for true and false than flags do.
std::string textOf(const YAML::Node& value, bool boolean) {
    if (value.IsSequence()) return absl::StrJoin(value.as<std::vector<std::string>>(), ",");
    if (value.IsMap())
        return absl::StrJoin(value.as<std::map<std::string, std::string>>(), ",", absl::PairFormatter("="));
    bool is = false;
    if (boolean && YAML::convert<bool>::decode(value, is)) return is ? "true" : "false";
    return value.as<std::string>();
}

bool acceptsValue(const Flag& flag, const std::string& value) {
    if (flag.withoutEffect) return checkIgnoredFlag(*flag.withoutEffect, value).ok();
    Config scratch;
    return flag.set == nullptr || flag.set(scratch, value).ok();
}

// Templates print large numbers as 4.294967296e+09, and YAML also allows 10_000. A setting that accepts the value as it
// is written, such as a name, keeps it.
void normalizeNumber(FileSetting& setting) {
    double number = 0;
    if (setting.flag == nullptr || !absl::SimpleAtod(absl::StrReplaceAll(setting.value, {{"_", ""}}), &number)) return;
    if (number != std::trunc(number) || std::abs(number) >= 0x1p63 || acceptsValue(*setting.flag, setting.value))
        return;
    setting.value = std::to_string(static_cast<std::int64_t>(number));
}

class SettingCollector {
public:
    explicit SettingCollector(const std::string& text) : m_oddCharacters(yaml::oddCharactersOf(text)) {}

    void add(const YAML::Node& map, const std::string& section) {
        // The map's own keys override merged ones ("<<: *defaults"), so they are applied later.
        for (const auto& entry : map)
            if (isMergeKey(entry.first)) merge(entry.second, section);
        for (const auto& entry : map)
            if (!isMergeKey(entry.first)) addEntry(entry.first, entry.second, section);
    }

    // "line 8: ...". A look-alike character often causes an error in a later line, so it is reported instead.
    std::string describe(int line, const std::string& problem) const {
        const bool isOdd = !m_oddCharacters.empty() && m_oddCharacters.front().first <= line;
        const auto [shownLine, text] = isOdd ? m_oddCharacters.front() : std::pair(line, problem);
        return "line " + std::to_string(shownLine) + ": " + text;
    }
    bool hasOddCharacters() const { return !m_oddCharacters.empty(); }

    std::vector<FileSetting> settings;

private:
    static bool isMergeKey(const YAML::Node& key) { return key.IsScalar() && key.Scalar() == "<<"; }

    void merge(const YAML::Node& value, const std::string& section) {
        if (value.IsMap()) return add(value, section);
        if (!value.IsSequence())
            throw YAML::Exception(value.Mark(), "\"<<\" must be followed by a map or a list of maps");
        for (std::size_t i = value.size(); i-- > 0;) merge(value[i], section);  // the first map takes precedence
    }

    void addEntry(const YAML::Node& key, const YAML::Node& value, const std::string& section) {
        const auto written = key.as<std::string>();
        const std::string shown = section.empty() ? written : section + ": " + written;
        const Flag* flag = flagOf(section, absl::AsciiStrToLower(written));
        if (flag == nullptr) rejectOddCharacter(key);
        if (value.IsNull()) return;
        // The name of an unknown section is repeated for each key in it, so it is cut short.
        if (value.IsMap() && flag == nullptr)
            return add(value, absl::AsciiStrToLower(shown.substr(0, kSectionNameMax)));
        if (flag == nullptr && section.empty() && !prefixesOf(absl::AsciiStrToLower(written)).empty())
            throw YAML::Exception(value.Mark(), "\"" + written + "\" must contain indented \"name: value\" settings");
        FileSetting setting{flag, shown, textOf(value, flag != nullptr && flag->boolean)};
        if (value.IsScalar()) normalizeNumber(setting);
        if (!setting.value.empty()) settings.push_back(std::move(setting));
    }

    // A full-width colon can turn a whole line into one unknown key, which would otherwise be ignored.
    void rejectOddCharacter(const YAML::Node& key) const {
        if (std::all_of(key.Scalar().begin(), key.Scalar().end(), absl::ascii_isascii)) return;
        const int line = key.Mark().line + 1;
        const auto odd = std::partition_point(m_oddCharacters.begin(), m_oddCharacters.end(),
                                              [line](const auto& one) { return one.first < line; });
        if (odd != m_oddCharacters.end() && odd->first == line) throw YAML::Exception(key.Mark(), odd->second);
    }

    static constexpr std::size_t kSectionNameMax = 200;
    const std::vector<std::pair<int, std::string>> m_oddCharacters;
};

}  // namespace

base::Result<std::vector<FileSetting>> parseConfigFile(std::string_view bytes, const std::string& path) {
    const auto failure = [&path](const std::string& text) {
        return base::Error{base::Errc::invalidArgument, "--config-file=" + path + ": " + text};
    };
    const yaml::YamlDocument document = yaml::parseYaml(bytes);
    if (!document.root && !document.isSyntaxError)
        return failure("line " + std::to_string(document.errorLine) + ": " + document.error);
    SettingCollector collector(document.text);
    if (!document.root) return failure(collector.describe(document.errorLine, document.error));
    if (document.root->IsNull()) return std::vector<FileSetting>();
    if (!document.root->IsMap())
        return failure(collector.hasOddCharacters() ? collector.describe(std::numeric_limits<int>::max(), {})
                                                    : "contains no settings (expected lines such as \"name: n1\")");
    try {
        collector.add(*document.root, {});
    } catch (const YAML::BadConversion& error) {
        return failure(collector.describe(error.mark.line + 1, "expected a single value or a list of values"));
    } catch (const YAML::Exception& error) {
        return failure(collector.describe(error.mark.line + 1, error.msg));
    }
    return std::move(collector.settings);
}

base::Result<std::vector<FileSetting>> readConfigFile(const std::string& path) {
    std::error_code ignored;
    std::ifstream file(path, std::ios::binary);
    const int why = std::filesystem::is_directory(path, ignored) ? EISDIR : file ? 0 : errno;
    if (why != 0)
        return base::Error{base::Errc::invalidArgument,
                           "--config-file=" + path + ": cannot be read: " + std::strerror(why)};
    // A file that fills this buffer exceeds the size limit even if it is UTF-16 with Windows line endings.
    constexpr std::size_t kReadMax = 4 * yaml::kYamlBytesMax + 8;
    std::string bytes;
    for (char c = 0; bytes.size() < kReadMax && file.get(c);) bytes += c;
    return parseConfigFile(bytes, path);
}

}  // namespace raftarium::node
