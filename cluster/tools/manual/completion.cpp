// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/manual/completion.h"

#include <algorithm>
#include <functional>
#include <vector>

namespace raftarium::tools {
namespace {

// What is inserted into a template: @NAME@, @ID@ (as a function may be called) and the table of commands.
struct Pieces {
    std::string name, table, paths, values;
};

// Of the functions in a script.
std::string idOf(std::string name) {
    std::replace(name.begin(), name.end(), '-', '_');
    return name;
}

std::string filled(std::string script, const Pieces& pieces) {
    const std::string id = idOf(pieces.name);
    const std::pair<std::string_view, const std::string&> places[] = {{"@NAME@", pieces.name},
                                                                      {"@ID@", id},
                                                                      {"@TABLE@", pieces.table},
                                                                      {"@PATHS@", pieces.paths},
                                                                      {"@VALUES@", pieces.values}};
    for (const auto& [place, text] : places)
        for (std::size_t at = script.find(place); at != std::string::npos; at = script.find(place, at + text.size()))
            script.replace(at, place.size(), text);
    return script;
}

// In single quotes, as all three shells read it. What is special there is replaced by `escaped`.
std::string quoted(std::string_view text, std::string_view special, const std::function<std::string(char)>& escaped) {
    std::string out = "'";
    for (const char c : text) out += special.find(c) == std::string_view::npos ? std::string(1, c) : escaped(c);
    return out + "'";
}
std::string posixWord(std::string_view text) {
    return quoted(text, "'", [](char) { return "'\\''"; });
}
std::string fishWord(std::string_view text) {
    return quoted(text, "'\\", [](char c) { return std::string{'\\', c}; });
}

std::vector<std::string> namesOf(const Tree& flag) { return flag.at("names").get<std::vector<std::string>>(); }

std::string joined(const std::vector<std::string>& words) {
    std::string out;
    for (const std::string& word : words) out += (out.empty() ? "" : " ") + word;
    return out;
}

// The names of a command's options, or of those alone that a value follows.
std::vector<std::string> flagsOf(const Tree& command, bool withValue) {
    std::vector<std::string> out;
    for (const Tree& flag : command.at("flags"))
        for (std::string& name : namesOf(flag))
            if (!withValue || flag.at("value").get<bool>()) out.push_back(std::move(name));
    return out;
}

constexpr const char* kBash = R"(# Completes @NAME@ in bash. Generated from its command definitions.
_@ID@_at() {
  commands='' flags='' values=''
  case $1 in
@TABLE@  esac
}
_@ID@() {
  local commands flags values global global_values word at='' value='' i
  _@ID@_at ''
  global=$flags global_values=$values
  for ((i = 1; i < COMP_CWORD; i++)); do
    word=${COMP_WORDS[i]}
    if [[ $value ]]; then
      [[ $word == = ]] || value=''
    elif [[ " $values $global_values " == *" $word "* ]]; then
      value=1
    elif [[ " $commands " == *" $word "* ]]; then
      at+=${at:+ }$word
      _@ID@_at "$at"
    fi
  done
  word=${COMP_WORDS[COMP_CWORD]}
  COMPREPLY=()
  [[ $value ]] && return
  if [[ $word == -* ]]; then
    mapfile -t COMPREPLY < <(compgen -W "$flags $global" -- "$word")
  elif [[ $commands ]]; then
    mapfile -t COMPREPLY < <(compgen -W "$commands" -- "$word")
  fi
}
complete -o default -F _@ID@ @NAME@
)";

std::string bashTable(const Tree& program) {
    std::string out;
    forEachCommand(program, [&out](const std::string& path, const Tree& command) {
        std::vector<std::string> below;
        for (const Tree& one : command.at("commands")) below.push_back(one.at("name"));
        out += "    " + posixWord(path) + ") commands=" + posixWord(joined(below)) +
               " flags=" + posixWord(joined(flagsOf(command, false))) +
               " values=" + posixWord(joined(flagsOf(command, true))) + " ;;\n";
    });
    return out;
}

// Its words are described as "word:what it does".
constexpr const char* kZsh = R"(#compdef @NAME@
# Completes @NAME@ in zsh. Generated from its command definitions.
_@ID@_at() {
  commands=() flags=() values=()
  case $1 in
@TABLE@  esac
}
_@ID@() {
  local -a commands flags values global global_values
  local word at='' value='' i
  _@ID@_at ''
  global=($flags) global_values=($values)
  for ((i = 2; i < CURRENT; i++)); do
    word=$words[i]
    if [[ -n $value ]]; then
      value=''
    elif (( $values[(Ie)$word] || $global_values[(Ie)$word] )); then
      value=1
    elif [[ -n $word && -n ${(M)commands:#$word:*} ]]; then
      at+=${at:+ }$word
      _@ID@_at "$at"
    fi
  done
  word=$words[CURRENT]
  if [[ -n $value ]]; then
    _files
  elif [[ $word == --*=* ]]; then
    compset -P '*='
    _files
  elif [[ $word == -* ]]; then
    [[ -n $at ]] && flags+=($global)
    _describe -o option flags
  elif (( $#commands )); then
    _describe command commands
  else
    _files
  fi
}
if [[ $funcstack[1] == _@ID@ ]]; then _@ID@ "$@"; else compdef _@ID@ @NAME@; fi
)";

std::string zshEntry(const std::string& word, const std::string& text) { return posixWord(word + ":" + text); }

std::string zshTable(const Tree& program) {
    std::string out;
    forEachCommand(program, [&out](const std::string& path, const Tree& command) {
        std::vector<std::string> below, flags;
        for (const Tree& one : command.at("commands")) below.push_back(zshEntry(one.at("name"), one.at("text")));
        for (const Tree& flag : command.at("flags"))
            for (const std::string& name : namesOf(flag)) flags.push_back(zshEntry(name, flag.at("text")));
        out += "    " + posixWord(path) + ")\n      commands=(" + joined(below) + ")\n      flags=(" + joined(flags) +
               ")\n      values=(" + joined(flagsOf(command, true)) + ") ;;\n";
    });
    return out;
}

constexpr const char* kFish = R"(# Completes @NAME@ in fish. Generated from its command definitions.
function __@ID@_at
    set -l paths @PATHS@
    set -l values @VALUES@
    set -l at ''
    set -l value 0
    for word in (commandline -opc)[2..-1]
        if test $value = 1
            set value 0
        else if contains -- $word $values; or contains -- "$at $word" $values
            set value 1
        else if contains -- (string trim -- "$at $word") $paths
            set at (string trim -- "$at $word")
        end
    end
    test "$at" = "$argv[1]"
end
@TABLE@)";

std::string fishFlag(const std::string& beginning, const Tree& flag) {
    std::string out = beginning;
    for (const std::string& name : namesOf(flag))
        out += name.starts_with("--") ? " -l " + name.substr(2) : " -s " + name.substr(1);
    return out + (flag.at("value").get<bool>() ? " -r" : "") + " -d " + fishWord(flag.at("text").get<std::string>()) +
           "\n";
}

Pieces fishPieces(const Tree& program) {
    Pieces out{program.at("name"), {}, {}, {}};
    const std::string complete = "complete -c " + out.name;
    const auto standsAt = [&out](const std::string& path) {
        return " -n " + fishWord("__" + idOf(out.name) + "_at " + fishWord(path));
    };
    forEachCommand(program, [&](const std::string& path, const Tree& command) {
        if (!path.empty()) out.paths += (out.paths.empty() ? "" : " ") + fishWord(path);
        for (const std::string& name : flagsOf(command, true))
            out.values += (out.values.empty() ? "" : " ") + fishWord(path.empty() ? name : path + " " + name);
        for (const Tree& one : command.at("commands"))
            out.table += complete + standsAt(path) + " -f -a " + one.at("name").get<std::string>() + " -d " +
                         fishWord(one.at("text").get<std::string>()) + "\n";
        for (const Tree& flag : command.at("flags"))
            out.table += fishFlag(complete + (path.empty() ? "" : standsAt(path)), flag);
    });
    return out;
}

}  // namespace

base::Result<std::string> completionScript(std::string_view shell, const Tree& program) {
    const std::string name = program.at("name");
    if (shell == "bash") return filled(kBash, {name, bashTable(program), {}, {}});
    if (shell == "zsh") return filled(kZsh, {name, zshTable(program), {}, {}});
    if (shell == "fish") return filled(kFish, fishPieces(program));
    return base::Error{base::Errc::invalidArgument, "completion is not available for the shell \"" +
                                                        std::string(shell) + "\": choose bash, zsh or fish"};
}

}  // namespace raftarium::tools
