// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Writes the manual pages and the completions of all programs, at build time:
//   write_manual COMMANDS.json FOLDER-OF-TEMPLATES OUTPUT-FOLDER
// The first is what `raftariumctl commands` prints. A template is a page, man(7), with @VERSION@ and the lines
// @OPTIONS@ and @COMMANDS@, which are filled from the table that the program itself has.

#include "cluster/common/base/version.h"
#include "cluster/server/node/config/flag_table.h"
#include "cluster/tools/manual/completion.h"
#include "cluster/tools/manual/man_page.h"
#ifdef RAFTARIUM_HAS_GUI
#include "gui/app/startup/option_table.h"
#endif

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <string>
#include <vector>

namespace {

using namespace raftarium;
using tools::Tree;

std::string contentOf(const std::filesystem::path& path) {
    std::ifstream file(path);
    if (!file) throw std::runtime_error("cannot read " + path.string());
    return {std::istreambuf_iterator<char>(file), {}};
}

void write(const std::filesystem::path& path, const std::string& text) {
    std::filesystem::create_directories(path.parent_path());
    std::ofstream file(path);
    if (!(file << text << std::flush)) throw std::runtime_error("cannot write " + path.string());
}

void replace(std::string& text, const std::string& place, const std::string& with) {
    for (std::size_t at = text.find(place); at != std::string::npos; at = text.find(place, at + with.size()))
        text.replace(at, place.size(), with);
}

Tree program(const std::string& name) {
    return {{"name", name},
            {"text", ""},
            {"arguments", Tree::array()},
            {"flags", Tree::array()},
            {"commands", Tree::array()}};
}

Tree nodeTree() {
    Tree tree = program("raftarium-node");
    for (const node::Flag& flag : node::flagTable())
        tree["flags"].push_back({{"names", {std::string("--") + flag.name}},
                                 {"text", node::describe(flag)},
                                 {"value", !flag.boolean},
                                 {"group", flag.group}});
    for (const char* each : {"version", "help"})
        tree["flags"].push_back({{"names", {std::string("--") + each}},
                                 {"text", std::string("Print the ") + each},
                                 {"value", false},
                                 {"group", "About itself"}});
    return tree;
}

#ifdef RAFTARIUM_HAS_GUI
Tree appTree() {
    Tree tree = program("raftarium");
    for (const gui::KnownOption& option : gui::knownOptions()) {
        Tree flag = {{"names", {std::string("--") + option.name}},
                     {"text", option.withChoices(option.text)},
                     {"value", option.value != nullptr}};
        if (option.value != nullptr) flag["valueName"] = option.value;
        tree["flags"].push_back(std::move(flag));
    }
    return tree;
}
#endif

void writeAll(const Tree& tree, const std::filesystem::path& templates, const std::filesystem::path& output) {
    const std::string name = tree.at("name");
    std::string page = contentOf(templates / (name + ".1.in"));
    replace(page, "@VERSION@", std::string(base::raftariumVersion()));
    replace(page, "@OPTIONS@\n", tools::manOptions(tree));
    replace(page, "@COMMANDS@\n", tools::manCommands(tree));
    write(output / "man" / (name + ".1"), page);
    write(output / "bash" / name, tools::completionScript("bash", tree).value());
    write(output / "zsh" / ("_" + name), tools::completionScript("zsh", tree).value());
    write(output / "fish" / (name + ".fish"), tools::completionScript("fish", tree).value());
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 4) {
        std::fprintf(stderr, "Usage: write_manual COMMANDS.json TEMPLATES OUTPUT\n");
        return 2;
    }
    try {
        std::vector<Tree> trees{Tree::parse(contentOf(argv[1])), nodeTree()};
#ifdef RAFTARIUM_HAS_GUI
        trees.push_back(appTree());
#endif
        for (const Tree& tree : trees) writeAll(tree, argv[2], argv[3]);
    } catch (const std::exception& error) {
        std::fprintf(stderr, "write_manual: %s\n", error.what());
        return 1;
    }
    return 0;
}
