// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/course/course_file.h"

#include "cluster/common/yaml/yaml_reader.h"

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
constexpr int kMinutesMax = 600;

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

Chapter readChapter(YamlReader& reader, const YAML::Node& node, std::set<std::string>& unplaced) {
    Chapter chapter;
    if (!reader.isMap(node, "a chapter", {"title", "summary", "items"})) return chapter;

    chapter.title = bilingualText(reader, node, "title");
    chapter.summary = bilingualText(reader, node, "summary");
    for (const YAML::Node& item : reader.list(node, "items")) {
        const std::string& id = chapter.ids.emplace_back(reader.text(item));
        if (unplaced.erase(id) == 0) reader.note(item, "\"" + id + "\" is unknown or listed twice");
    }
    return chapter;
}

Item readItem(YamlReader& reader, const YAML::Node& node, ItemKind kind) {
    Item item;
    item.kind = kind;
    if (!reader.isMap(node, "an item", {"name", "core", "minutes", "summary", "keywords", "thumbnail"})) return item;
    item.name = requiredText(reader, node, "name");
    item.isCore = reader.flag(node, "core", false);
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

    std::set<std::string> ids;
    for (const ListName& list : kListNames) {
        for (const YAML::Node& node : reader.list(*root, list.key)) {
            const Item& item = outline.items.emplace_back(readItem(reader, node, list.kind));
            if (!ids.insert(item.id()).second) reader.note(node, "\"" + item.name + "\" is listed twice");
        }
    }
    for (const YAML::Node& node : reader.list(*root, "chapters"))
        outline.chapters.push_back(readChapter(reader, node, ids));
    for (const std::string& id : ids) reader.note(*root, id + " is in no chapter");
    if (!reader.good()) return reader.error();
    return outline;
}

const base::Result<Course>& builtInOutline() {
    static const base::Result<Course> outline = parseOutline(embeddedFiles().front().text, "course.yaml");
    return outline;
}

}  // namespace raftarium::course
