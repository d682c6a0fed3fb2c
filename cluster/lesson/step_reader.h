// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Reads the steps of a lesson file in their order, since each may use names that those before it remember.
#pragma once

#include "cluster/lesson/deed.h"
#include "cluster/lesson/lesson.h"
#include "cluster/lesson/yaml_reader.h"

#include <set>
#include <span>
#include <string>
#include <string_view>

namespace raftarium::lesson {

class StepReader {
public:
    // Room for texts, in half-widths: a Han character takes two.
    static constexpr std::size_t kTitle = 60, kCaption = 170, kQuestion = 130, kChoice = 100, kProse = 600;

    explicit StepReader(YamlReader& yaml) : m_yaml(yaml) {}

    // Of a lesson that somebody wrote for himself: if its title is in one language, each text may be, and stands for
    // both. Without `en` and `zh_CN` it is just written there.
    void chooseLanguages(const YAML::Node& title);

    // Rejects node names beyond this size, until a command adds a member.
    void setClusterSize(int nodes) { m_clusterSize = nodes; }

    Step read(const YAML::Node& node, bool review);
    // en and zh_CN of a map, which may have these keys besides.
    Words words(const YAML::Node& node, std::size_t room, std::initializer_list<std::string_view> others = {});
    Words neededWords(const YAML::Node& map, const char* key, std::size_t room);
    std::string oneOf(const YAML::Node& map, const char* key, std::span<const std::string_view> words);  // or empty
    Expression expression(const YAML::Node& node);
    // What "remember" gives names to; they are known from then on. `node` may be missing.
    std::vector<std::pair<std::string, Expression>> names(const YAML::Node& node);
    const std::string& played() const { return m_played; }  // as Lesson has it
    void know(const std::string& name) { m_known.insert(name); }

private:
    std::string oneText(const YAML::Node& text, std::size_t room, std::set<std::string>& found);
    Words optionalWords(const YAML::Node& map, const char* key, std::size_t room);
    void checkText(const YAML::Node& where, const std::string& text, std::set<std::string>& found);
    void checkNames(const YAML::Node& where, const Expression& expression);
    void readQuestion(const YAML::Node& node, Step& step);
    void readTask(const YAML::Node& node, Step& step);
    std::vector<Deed> deeds(const YAML::Node& map, const char* key);
    void checkDeed(const YAML::Node& where, const Deed& deed);
    void checkNodes(const YAML::Node& where, const Doing& command);
    void checkNodeName(const YAML::Node& where, const std::string& name);
    std::string oneOf(const YAML::Node& node, std::span<const std::string_view> words);
    // show_reader.cpp
    std::string textWithPlaceholders(const YAML::Node& node);
    void readShow(const YAML::Node& show, Step& step);
    void readViewChoice(const YAML::Node& show, Step& step);
    void readViewOptions(const YAML::Node& show, const Step& step);

    YamlReader& m_yaml;
    std::string m_played;
    bool m_oneIsEnough = false;
    int m_clusterSize = 0;  // 0 if it is not known
    observe::ViewChoice m_viewChoice{std::string(observe::kViewNames.front()), {}, {}, {}, {}, {}};
    std::set<std::string, std::less<>> m_known;  // names
};

}  // namespace raftarium::lesson
