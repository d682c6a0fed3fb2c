// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_puzzle.h"

#include "cluster/common/base/catalog.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/caption/caption_finder.h"
#include "cluster/teaching/exercise/puzzle/game.h"
#include "cluster/teaching/lesson/fact_tables.h"
#include "cluster/teaching/lesson/facts.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/strip.h>

#include <algorithm>
#include <poll.h>
#include <unistd.h>
#include <utility>

namespace raftarium::tools {
namespace ctl_puzzle {
namespace {

using exercise::Position;

// Returns nothing at the end of the input, or after a signal.
std::optional<std::string> readLine() {
    constexpr int kSignalPollMs = 100;
    constexpr std::size_t kMaxLineBytes = 4096;
    std::string line;
    while (!isSignalWaiting()) {
        pollfd input{STDIN_FILENO, POLLIN, 0};
        if (::poll(&input, 1, kSignalPollMs) <= 0) continue;
        char letter = 0;
        if (::read(STDIN_FILENO, &letter, 1) != 1) return line.empty() ? std::nullopt : std::optional(line);
        if (letter == '\n') return line;
        if (line.size() < kMaxLineBytes) line += letter;
    }
    return std::nullopt;
}

// Lists the entries after those that every cluster starts with, as "x = 1 (2)" with the term in parentheses.
std::string logText(const observe::NodeState& node, std::uint64_t firstIndex) {
    std::vector<std::string> entries;
    for (std::uint64_t index = firstIndex; index <= node.log.lastIndex; ++index)
        if (const observe::LogEntry* const entry = node.log.find(index))
            entries.push_back(absl::StrCat(telemetry::summaryOf(*entry->operation), " (term ", entry->term,
                                           index <= node.log.commitIndex ? ", committed)" : ")"));
    return absl::StrJoin(entries, "; ");
}

std::uint64_t firstIndexAfterStartup(const observe::ClusterState& state) {
    for (const auto& [id, node] : state.nodes)
        for (std::uint64_t index = node.log.firstIndex; index <= node.log.lastIndex; ++index)
            if (const observe::LogEntry* const entry = node.log.find(index);
                entry != nullptr && entry->operation->kind == observe::OperationKind::clusterVersion)
                return index + 1;
    return 1;
}

std::string requestText(const observe::ClientStatus& client) {
    if (client.verb == observe::ClientVerb::read) return "get " + client.operation.key;
    if (client.verb == observe::ClientVerb::watch) return "watch " + client.operation.key;
    return telemetry::summaryOf(client.operation);
}

// The words are those of the facts that a puzzle's goals use.
std::string stateText(const observe::ClusterState& state) {
    const auto fact = [&state](const char* name, const std::string& of) {
        const lesson::Value argument = of;
        return lesson::textOf(lesson::findFact(name)->of(state, {&argument, 1}));
    };
    std::vector<std::vector<std::string>> rows;
    for (const observe::NodeState* node : lesson::fact_tables::members(state)) {
        std::vector<std::string> cut;
        for (const auto& [to, link] : node->faults)
            if (link.cut) cut.push_back(state.nameOf(to));
        std::ranges::sort(cut);
        rows.push_back({"  " + node->name, fact(lesson::fact_tables::runs(*node) ? "role" : "process", node->name),
                        absl::StrCat("term ", node->term),
                        node->votedFor == 0 ? "" : "voted for " + state.nameOf(node->votedFor),
                        cut.empty() ? "" : "cut off from " + absl::StrJoin(cut, ","),
                        logText(*node, firstIndexAfterStartup(state))});
    }
    std::string out = columns(rows);
    for (const observe::ClientStatus& client : state.clients)
        absl::StrAppend(
            &out, "  ", client.name, " at ", state.nameOf(client.node), ": ", requestText(client), ": ",
            fact("outcome", client.name),
            client.results.empty() ? "" : ", " + client.results.back().key + " = " + client.results.back().value,
            client.error.empty() ? "" : ", " + client.error, "\n");
    return out;
}

// Returns the captions that the stage would show during the last turn, one on each line. They are in English.
std::string lastTurnText(const Position& position) {
    observe::History history;
    history.append(position.events, [](const observe::Event&, const observe::ClusterState&) {});
    observe::CaptionFinder finder;
    std::string out, previous;
    for (std::optional<observe::TimeNs> atNs = position.played.back().fromNs; atNs && *atNs < position.endNs;) {
        atNs = finder.neighbor(history, {}, *atNs, 1);
        const observe::TimeNs shownNs = std::min(atNs.value_or(position.endNs), position.endNs);
        const std::string caption = finder.at(history, history.seek(shownNs), shownNs).text.english();
        if (std::exchange(previous, caption) != caption) absl::StrAppend(&out, "  · ", caption, "\n");
    }
    return out;
}

base::LocalizedText localized(const base::Text& text) {
    std::vector<base::LocalizedValue> values;
    for (const base::TextValue& value : text.values)
        values.emplace_back(value.text ? localized(*value.text) : base::LocalizedText(value.plain, {}));
    return base::localize(text.pattern, values);
}

class Terminal {
public:
    Terminal(const exercise::Exercise& exercise, exercise::Game& game, const PuzzleOptions& options)
        : m_exercise(exercise), m_game(game), m_options(options) {}

    base::Status run() {
        say(m_exercise.title);
        say(m_game.position().task);
        while (m_options.hints && m_hints < m_game.position().hints.size()) showHint();
        say(base::localize(RAFTARIUM_TEXT(
            "Course", "Type one move on each line, or one of these commands: moves, hint, undo, restart, quit.")));
        showPosition();
        showMoves();
        base::Status status = save();
        while (status && !m_game.position().isSolved()) {
            const std::string line(absl::StripPrefix(readLine().value_or("quit"), "\xEF\xBB\xBF"));
            const std::string word = absl::AsciiStrToLower(absl::StripAsciiWhitespace(line));
            if (word == "quit" || word == "exit") break;
            if (word == "moves" || word == "help")
                showMoves();
            else if (word == "hint")
                showHint();
            else if (!word.empty() && !word.starts_with('#'))
                status = change(word, line);
        }
        if (status && m_game.position().isSolved()) say(m_game.position().point);
        return status;
    }

private:
    base::Status change(const std::string& word, const std::string& line) {
        const std::size_t moves = m_game.position().played.size();
        base::Status changed;
        if (word == "undo" || word == "restart") {
            changed = m_game.undoTo(word == "undo" && moves > 0 ? moves - 1 : 0);
        } else {
            const auto move = exercise::Move::parse(line, m_exercise.nodesInMoves());
            changed = move ? m_game.play(*move) : move.error();
        }
        if (!changed && changed.error().code == base::Errc::invalidArgument) {
            const base::Error& error = changed.error();
            say(error.said ? localized(*error.said) : base::LocalizedText(error.text, {}));
            say(base::localize(
                RAFTARIUM_TEXT("Course", "Type “moves” to see what is possible, or “undo” to go back.")));
            return {};
        }
        if (!changed) return changed;
        if (m_game.position().played.size() > moves) (void)print(lastTurnText(m_game.position()));
        showPosition();
        return save();
    }

    base::Status save() { return m_game.save(m_options.recording, m_options.student); }
    void say(const base::LocalizedText& text) const { (void)print(text.in(m_options.language) + "\n"); }

    void showHint() {
        const std::vector<base::LocalizedText>& hints = m_game.position().hints;
        say(m_hints < hints.size() ? hints[m_hints++]
                                   : base::localize(RAFTARIUM_TEXT("Course", "There are no more hints.")));
    }

    void showMoves() const {
        std::vector<std::vector<std::string>> rows;
        for (const exercise::LabeledMove& legal : m_game.position().legal)
            rows.push_back(
                {"  " + legal.move.line(), legal.label.in(m_options.language), legal.detail.in(m_options.language)});
        (void)print(columns(rows) + "\n");
    }

    void showPosition() const {
        const Position& position = m_game.position();
        std::string out = "\n" + stateText(position.state);
        for (std::size_t i = 0; i < position.goals.size(); ++i) {
            const bool isNext = i == 0 || position.goals[i - 1].reached;
            if (position.goals[i].reached || m_exercise.goals[i].isShown(isNext))
                absl::StrAppend(&out, position.goals[i].reached ? "  ✓ " : "  ○ ",
                                position.goals[i].goal.in(m_options.language), "\n");
        }
        for (const exercise::LabeledMove& legal : position.legal)
            if (legal.move.kind == exercise::Move::Kind::answer)
                absl::StrAppend(&out, "      ", legal.move.line(), "  ", legal.detail.in(m_options.language), "\n");
        if (!position.failure.empty()) absl::StrAppend(&out, "  ✗ ", position.failure.in(m_options.language), "\n");
        (void)print(out + "\n");
    }

    const exercise::Exercise& m_exercise;
    exercise::Game& m_game;
    const PuzzleOptions& m_options;
    std::size_t m_hints = 0;
};

}  // namespace
}  // namespace ctl_puzzle

base::Status playPuzzle(const exercise::Exercise& exercise, const PuzzleOptions& options) {
    const auto game = exercise::Game::start(exercise, options.nodeProgram);
    if (!game) return game.error();
    return ctl_puzzle::Terminal(exercise, **game, options).run();
}

}  // namespace raftarium::tools
