// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StepReader reads and checks the steps of a lesson or exercise file. It must read them in order, because a step can
// use the names that earlier steps remember.
#pragma once

#include "cluster/teaching/lesson/lesson.h"
#include "cluster/teaching/lesson/yaml_reader.h"

#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>

namespace raftarium::lesson {

class StepReader {
public:
    // The maximum widths of texts, in columns. A Han character takes two.
    static constexpr std::size_t kTitle = 60, kCaption = 170, kQuestion = 130, kChoice = 100, kAction = 44,
                                 kProse = 600;

    explicit StepReader(YamlReader& yaml) : m_yaml(yaml) {}

    // If the title has only one language, every text may have only one, or be a plain string. It is then used for all
    // languages.
    void chooseLanguages(const YAML::Node& title);

    // Rejects node names beyond this size, until a command adds a member.
    void setClusterSize(int nodes) { m_clusterSize = nodes; }

    Step read(const YAML::Node& node, bool review);
    // Reads a map from language codes to texts. The map may also have the keys in `others`.
    LocalizedText localizedText(const YAML::Node& node, std::size_t maxWidth,
                                std::initializer_list<std::string_view> others = {});
    LocalizedText requiredText(const YAML::Node& map, const char* key, std::size_t maxWidth);
    // Returns an empty string if the key is missing.
    std::string oneOf(const YAML::Node& map, const char* key, std::span<const std::string_view> words);
    Expression expression(const YAML::Node& node);
    // Reads a "remember" map, whose names can be used from then on. `node` may be missing.
    std::vector<std::pair<std::string, Expression>> names(const YAML::Node& node);
    const std::string& played() const { return m_played; }  // see Lesson::played
    void know(const std::string& name) { m_known.insert(name); }

private:
    void declareName(const YAML::Node& where, const std::string& name);
    void checkNames(const YAML::Node& where, const Expression& expression);
    void readQuestion(const YAML::Node& node, Step& step);
    Choice readChoice(const YAML::Node& item, Pick pick);
    void readAction(const YAML::Node& node, Step& step);
    void readTask(const YAML::Node& node, Step& step);
    std::string oneOf(const YAML::Node& node, std::span<const std::string_view> words);
    // text_reader.cpp
    std::string oneText(const YAML::Node& text, std::size_t maxWidth, std::set<std::string>& found);
    LocalizedText optionalText(const YAML::Node& map, const char* key, std::size_t maxWidth);
    void checkText(const YAML::Node& where, const std::string& text, std::set<std::string>& found);
    // command_reader.cpp
    std::optional<Command> command(const YAML::Node& item);
    std::vector<Command> commands(const std::vector<YAML::Node>& items);
    std::vector<Mistake> mistakes(const YAML::Node& step);
    void checkCommand(const YAML::Node& where, const Command& command);
    void checkNodeName(const YAML::Node& where, const std::string& name);
    // show_reader.cpp
    std::string textWithPlaceholders(const YAML::Node& node);
    void readTargets(const YAML::Node& node, Step& step);
    void readShow(const YAML::Node& show, Step& step);
    void readViewChoice(const YAML::Node& show, Step& step);
    void readViewOptions(const YAML::Node& show, const Step& step);

    YamlReader& m_yaml;
    std::string m_played;
    bool m_singleLanguage = false;
    int m_clusterSize = 0;  // 0 if it is not known
    observe::ViewChoice m_viewChoice{std::string(observe::kViewNames.front()), {}, {}, {}, {}, {}};
    std::set<std::string, std::less<>> m_known;  // the names that have been remembered so far
};

}  // namespace raftarium::lesson
