// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/puzzle/move.h"

#include "cluster/control/action/command_text.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>

namespace raftarium::exercise {
namespace move_words {
namespace {

using Kind = Move::Kind;
using Words = std::vector<std::string>;

struct Form {
    const char* verb;
    Kind kind;
    const char* arguments;
};

constexpr std::array kForms{
    Form{"kill", Kind::kill, " NODE"},
    Form{"start", Kind::start, " NODE"},
    Form{"timeout", Kind::timeout, " NODE"},
    Form{"isolate", Kind::isolate, " NODE"},
    Form{"trim", Kind::trim, " NODE"},
    Form{"compact", Kind::compact, " NODE"},
    Form{"deliver", Kind::deliver, " FROM TO"},
    Form{"drop", Kind::drop, " FROM TO"},
    Form{"partition", Kind::partition, " n1,n2 [n3 ...]"},
    Form{"cut", Kind::cut, " NODE NODE"},
    Form{"heal", Kind::heal, ""},
    Form{"add", Kind::add, ""},
    Form{"add-learner", Kind::addLearner, ""},
    Form{"promote", Kind::promote, " NODE"},
    Form{"remove", Kind::remove, " NODE"},
    Form{"expire", Kind::expire, ""},
    Form{"at", Kind::request, " NODE put KEY VALUE"},
    Form{"answer", Kind::answer, " NUMBER"},
};

base::Error invalid(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

const Form* formOf(const std::string& verb) {
    const auto* const form = std::ranges::find(kForms, absl::AsciiStrToLower(verb), &Form::verb);
    return form == kForms.end() ? nullptr : form;
}

base::Error unknownMove(const std::string& verb) {
    Words verbs;
    for (const Form& form : kForms) verbs.emplace_back(form.verb);
    return invalid("unknown move \"" + verb + "\"; the moves are " + absl::StrJoin(verbs, ", ") +
                   ". A client's request names its node, as in \"at n1 put x 1\"");
}

base::Result<Words> readWords(std::string_view line) {
    auto words = control::shellWords(std::string(absl::StripAsciiWhitespace(std::string(line))));
    if (words && words->empty()) return invalid("the move is empty");
    return words;
}

base::Result<Words> readNodes(const std::string& list, int nodes) {
    const Words known = nodeNames(nodes), names = absl::StrSplit(absl::AsciiStrToLower(list), ',', absl::SkipEmpty());
    const auto unknown = std::ranges::find_if(names, [&](auto& name) { return std::ranges::count(known, name) == 0; });
    if (!names.empty() && unknown == names.end()) return names;
    return invalid("unknown node \"" + (names.empty() ? list : *unknown) + "\"; the nodes are " +
                   absl::StrJoin(known, ", "));
}

base::Status readNode(const std::string& word, int nodes, std::string& into) {
    const auto names = readNodes(word, nodes);
    if (!names) return names.error();
    if (names->size() > 1) return invalid("a move concerns one node, but \"" + word + "\" names several");
    into = names->front();
    return {};
}

// The nodes that are not named form a group of their own.
base::Status readGroups(const Words& lists, int nodes, Move& move) {
    Words rest = nodeNames(nodes);
    for (const std::string& list : lists) {
        auto group = readNodes(list, nodes);
        if (!group) return group.error();
        for (const std::string& name : *group)
            if (std::erase(rest, name) == 0) return invalid(name + " is listed twice in the partition");
        std::ranges::sort(*group);
        move.groups.push_back(std::move(*group));
    }
    if (!rest.empty()) move.groups.push_back(std::move(rest));
    std::ranges::sort(move.groups);
    return move.groups.size() > 1 ? base::Status() : invalid("a partition needs at least two groups of nodes");
}

// A lesson names the results of some requests, which a puzzle has no use for.
base::Status readRequest(Words words, Move& move) {
    const std::string verb = words.empty() ? std::string() : words.front();
    if (verb != "put" && verb != "get" && verb != "txn" && verb != "grant" && verb != "watch")
        return invalid("unknown request \"" + verb + "\"; a puzzle's clients can put, get, txn, grant and watch");
    move.requestText =
        absl::StrJoin(words, " ", [](std::string* out, auto& word) { *out += control::shellWord(word); });
    words.insert(words.begin(), "n1");
    auto request = control::parseClientRequest(std::move(words), verb != "put");
    if (!request) return request.error();
    move.request = std::move(*request);
    move.request.node.clear();
    if (move.request.client.empty()) move.request.client = "Alice";
    return {};
}

base::Status readArguments(const Form& form, const Words& words, int nodes, Move& move) {
    const base::Error usage = invalid(absl::StrCat("usage: ", form.verb, form.arguments));
    switch (form.kind) {
        case Kind::heal:
        case Kind::add:
        case Kind::addLearner:
        case Kind::expire:
            return words.empty() ? base::Status() : usage;
        case Kind::answer:
            return words.size() == 1 && absl::SimpleAtoi(words[0], &move.choice) ? base::Status() : usage;
        case Kind::partition:
            return words.empty() ? usage : readGroups(words, nodes, move);
        case Kind::deliver:
        case Kind::drop:
        case Kind::cut:
            if (words.size() != 2) return usage;
            if (auto read = readNode(words[0], nodes, move.sender); !read) return read;
            return readNode(words[1], nodes, move.node);
        case Kind::request:
            if (words.size() < 2) return usage;
            if (auto read = readNode(words[0], nodes, move.node); !read) return read;
            return readRequest({words.begin() + 1, words.end()}, move);
        default:
            return words.size() == 1 ? readNode(words[0], nodes, move.node) : usage;
    }
}

}  // namespace
}  // namespace move_words

std::vector<std::string> nodeNames(int nodes) {
    std::vector<std::string> names;
    for (int number = 1; number <= nodes; ++number) names.push_back(absl::StrCat("n", number));
    return names;
}

base::Result<Move> Move::parse(std::string_view line, int nodes) {
    const auto words = move_words::readWords(line);
    if (!words) return words.error();
    const move_words::Form* const form = move_words::formOf(words->front());
    if (form == nullptr) return move_words::unknownMove(words->front());
    Move move{form->kind};
    if (auto read = move_words::readArguments(*form, {words->begin() + 1, words->end()}, nodes, move); !read)
        return read.error();
    if (move.kind == Kind::cut && move.node < move.sender) std::swap(move.sender, move.node);
    return move;
}

std::string Move::line() const {
    std::vector<std::string> words{std::ranges::find(move_words::kForms, kind, &move_words::Form::kind)->verb, sender,
                                   node, requestText};
    for (const std::vector<std::string>& group : groups) words.push_back(absl::StrJoin(group, ","));
    if (kind == Kind::answer) words.push_back(std::to_string(choice));
    std::erase(words, "");
    return absl::StrJoin(words, " ");
}

base::Result<MoveRule> MoveRule::parse(std::string_view line, int nodes) {
    using namespace move_words;
    auto words = readWords(line);
    if (!words) return words.error();
    const Form* const form = formOf(words->front());
    const bool isRequest = form == nullptr || form->kind == Kind::request;
    MoveRule rule{{isRequest ? Kind::request : form->kind}};
    if (form == nullptr && words->front() != "put" && words->front() != "get" && words->front() != "txn")
        return invalid(unknownMove(words->front()).text + ", and the requests put, get and txn");
    if (form != nullptr) {
        words->erase(words->begin());
        const bool hasNode = absl::StrContains(form->arguments, "NODE") || absl::StrContains(form->arguments, "TO");
        if (hasNode && !words->empty()) {
            auto names = readNodes(words->front(), nodes);
            if (!names) return names.error();
            rule.nodes = std::move(*names);
            words->erase(words->begin());
        }
    }
    if (!isRequest && !words->empty())
        return invalid("\"" + words->front() + "\" is unexpected; write a move such as kill, or kill n2,n3");
    if (isRequest)
        if (auto read = readRequest(*words, rule.pattern); !read) return read.error();
    return rule;
}

bool MoveRule::allows(const Move& move) const {
    return move.kind == pattern.kind && move.requestText == pattern.requestText &&
           (nodes.empty() || std::ranges::count(nodes, move.node) > 0 ||
            (move.kind == Move::Kind::cut && std::ranges::count(nodes, move.sender) > 0));
}

}  // namespace raftarium::exercise
