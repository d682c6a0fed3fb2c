// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/course/course_file.h"

#include "cluster/yaml/yaml_reader.h"

#include <algorithm>
#include <set>

namespace raftarium::course {
namespace {

using yaml::YamlReader;

struct ListName {
    const char* key;
    ItemKind kind;
};
constexpr ListName kListNames[] = {{"lessons", ItemKind::lesson},
                                   {"schedules", ItemKind::schedule},
                                   {"exercises", ItemKind::exercise},
                                   {"puzzles", ItemKind::puzzle}};
constexpr int kPartMax = 99, kMinutesMax = 600;

// Reports a missing key at the line of its map, since the key has no line of its own.
std::string requiredText(YamlReader& reader, const YAML::Node& map, const char* key) {
    if (const YAML::Node node = YamlReader::field(map, key)) return reader.text(node);
    reader.note(map, "\"" + std::string(key) + "\" is missing");
    return {};
}

base::LocalizedText bilingualText(YamlReader& reader, const YAML::Node& map, const char* key) {
    const YAML::Node node = YamlReader::field(map, key);
    if (!node) reader.note(map, "\"" + std::string(key) + "\" is missing");
    if (!node || !reader.isMap(node, key, {"en", "zh_CN"})) return {};
    return {requiredText(reader, node, "en"), requiredText(reader, node, "zh_CN")};
}

Chapter readChapter(YamlReader& reader, const YAML::Node& node) {
    Chapter chapter;
    if (!reader.isMap(node, "a chapter", {"part", "holds", "title", "summary"})) return chapter;
    chapter.part = static_cast<int>(reader.number(node, "part", 1, kPartMax, 0));
    chapter.title = bilingualText(reader, node, "title");
    chapter.summary = bilingualText(reader, node, "summary");
    if (chapter.part != 0) return chapter;
    const std::string holds = node["holds"] ? reader.text(node["holds"]) : std::string();
    const auto* list = std::ranges::find_if(kListNames, [&holds](const ListName& name) { return holds == name.key; });
    if (list == std::end(kListNames))
        reader.note(node,
                    "a chapter needs a \"part\" number, or \"holds\" with lessons, schedules, exercises or puzzles");
    else
        chapter.kind = list->kind;
    return chapter;
}

Item readItem(YamlReader& reader, const YAML::Node& node, ItemKind kind) {
    Item item;
    item.kind = kind;
    if (!reader.isMap(node, "an item", {"name", "part", "minutes", "summary", "keywords", "thumbnail"})) return item;
    item.name = requiredText(reader, node, "name");
    item.part = static_cast<int>(reader.number(node, "part", 1, kPartMax, 0));
    item.minutes = static_cast<int>(reader.number(node, "minutes", 1, kMinutesMax, 0));
    item.summary = bilingualText(reader, node, "summary");
    item.keywords = bilingualText(reader, node, "keywords");
    if (auto thumbnail = parseThumbnail(requiredText(reader, node, "thumbnail")))
        item.thumbnail = std::move(*thumbnail);
    else
        reader.note(node["thumbnail"], thumbnail.error().text);
    return item;
}

}  // namespace

base::Result<Course> parseOutline(const std::string& text, const std::string& file) {
    YamlReader reader(file);
    const auto root = reader.load(text);
    if (!root || !reader.isMap(*root, "a course", {"chapters", "lessons", "schedules", "exercises", "puzzles"}))
        return reader.error();
    Course outline;
    for (const YAML::Node& node : reader.list(*root, "chapters")) outline.chapters.push_back(readChapter(reader, node));
    std::set<std::string> ids;
    for (const ListName& list : kListNames) {
        for (const YAML::Node& node : reader.list(*root, list.key)) {
            const Item& item = outline.items.emplace_back(readItem(reader, node, list.kind));
            if (!ids.insert(item.id()).second) reader.note(node, "\"" + item.name + "\" is listed twice");
        }
        const auto takesTheRest = [&list](const Chapter& one) { return one.kind == list.kind && one.part == 0; };
        const bool isNeeded = list.kind != ItemKind::puzzle;  // a puzzle can name its chapter
        if (isNeeded && std::ranges::none_of(outline.chapters, takesTheRest))
            reader.note(*root, "add a chapter with \"holds: " + std::string(list.key) + "\"");
    }
    if (!reader.good()) return reader.error();
    return outline;
}

const base::Result<Course>& builtInOutline() {
    static const base::Result<Course> outline = parseOutline(embeddedFiles().front().text, "course.yaml");
    return outline;
}

}  // namespace raftarium::course
