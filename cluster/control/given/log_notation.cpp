// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/given/log_notation.h"

#include "cluster/common/base/text_encoding.h"
#include "cluster/control/given/impossible_logs.h"
#include "cluster/control/given/log_line.h"
#include "cluster/control/given/log_tokens.h"
#include "cluster/control/spec/cluster_spec.h"
#include "cluster/control/spec/paths.h"

#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <utility>

namespace raftarium::control {
namespace {
namespace log_notation {

struct NumberedLine : LogLine {
    std::size_t number = 0;
};

base::Error errorAt(std::size_t line, base::Text text) {
    return base::sayError(base::Errc::invalidArgument,
                          {RAFTARIUM_TEXT("GivenLogs", "Line {0}: {1}"), {line, std::move(text)}});
}

base::Error tooManyNodes(std::size_t line) {
    return errorAt(line, {RAFTARIUM_TEXT("GivenLogs", "a cluster can have at most {0} nodes"), {kNodesMax}});
}
base::Error tooManyEntries(std::size_t line) {
    return errorAt(line, {RAFTARIUM_TEXT("GivenLogs", "a log can have at most {0} entries"), {kMaxGivenEntries}});
}

bool countsUp(const GivenNode& node) {
    const auto isJump = [](const GivenEntry& a, const GivenEntry& b) { return b != GivenEntry{a.term + 1}; };
    return !node.entries.empty() && std::ranges::adjacent_find(node.entries, isJump) == node.entries.end();
}

bool namesNodes(std::string_view label) {
    constexpr std::string_view kWords[] = {"node", "nodes", "server", "servers", "节点", "服务器"};
    return std::ranges::contains(kWords, label);
}

// The labels of one table usually share a pattern: "s#" for S1 and S2, "?" for A and B, and "word" for names.
std::string patternOf(const std::string& label) {
    const std::size_t stem = label.find_last_not_of("0123456789") + 1;
    if (label.empty() || stem < label.size()) return label.empty() ? "" : label.substr(0, stem) + "#";
    const auto letters =
        std::ranges::count_if(label, [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0) != 0x80; });
    return letters == 1 ? "?" : "word";
}

// "S1: 1 1; S2: 1" is two lines, but in "1; 1; 2" the semicolons only separate entries.
std::vector<std::string_view> splitAtSemicolons(std::string_view line) {
    std::vector<std::string_view> parts{line};
    std::string_view semicolon;  // the latest one outside brackets, unless a colon has followed it
    int depth = 0;
    for (const LogToken& token : tokenizeLogLine(line)) {
        if (token.isSymbol("()")) depth = token.isSymbol("(") ? depth + 1 : std::max(0, depth - 1);
        if (depth == 0 && (token.typed == ";" || token.typed == "；")) semicolon = token.typed;
        if (!token.isSymbol(":") || semicolon.empty()) continue;
        const std::string_view whole = parts.back();
        parts.back() = whole.substr(0, static_cast<std::size_t>(semicolon.data() - whole.data()));
        parts.push_back(whole.substr(parts.back().size() + std::exchange(semicolon, {}).size()));
    }
    return parts;
}

// Parser decides whatever depends on more than one line.
class Parser {
public:
    base::Status addLine(NumberedLine line) {
        m_namesLeader = m_namesLeader || line.namesLeader;
        if (line.isBorder && m_rows.size() == 1 && !m_indexes) m_hasBorderBelowFirstRow = true;
        // "S1 term 5" and "S1: down" add to an earlier row.
        if (line.kind == LogLine::Kind::log && line.node.entries.empty() && line.node != GivenNode() &&
            rowOf(line.label)) {
            line.kind = LogLine::Kind::settings;
            line.settings = {{line.label, line.node.term, line.node.isDown}};
        }
        if (line.kind == LogLine::Kind::indexes && !line.node.entries.empty()) {
            if (!countsUp(line.node))
                return errorAt(line.number, {RAFTARIUM_TEXT("GivenLogs", "the indexes must count up by one"), {}});
            m_indexes = std::move(line);
        } else if (line.kind == LogLine::Kind::settings) {
            m_settings.push_back(std::move(line));
        } else if (line.kind == LogLine::Kind::log) {
            if (m_rows.size() > kNodesMax) return tooManyNodes(m_rows.back().number);  // one row may hold the indexes
            m_rows.push_back(std::move(line));
        }
        return {};
    }

    base::Result<ParsedLogs> finish() {
        if (m_rows.empty())
            return base::sayError(
                base::Errc::invalidArgument,
                {RAFTARIUM_TEXT("GivenLogs", "There are no logs. Write one line for each node, as in S1: 1 1 2"), {}});
        completeLabels();
        for (const auto step : {&Parser::findIndexRow, &Parser::checkLabels, &Parser::readPairs, &Parser::splitDigits,
                                &Parser::checkColumns})
            if (auto status = (this->*step)(); !status) return status.error();
        if (m_rows.size() > kNodesMax) return tooManyNodes(m_rows.back().number);
        if (auto aligned = alignToIndexes(); !aligned) return aligned.error();
        for (const NumberedLine& row : m_rows) {
            if (row.node.entries.size() > kMaxGivenEntries) return tooManyEntries(row.number);
            for (const GivenEntry& entry : row.node.entries)
                if (auto checked = checkGivenTerm(entry.term); !checked)
                    return errorAt(row.number, textOf(checked.error()));
        }
        GivenLogs logs = logsOfRows();
        for (const NumberedLine& line : m_settings)
            if (auto applied = applySettings(line, logs); !applied) return applied.error();
        if (auto applied = applyCommitsOfRows(logs); !applied) return applied.error();
        if (m_namesLeader)
            m_notes.push_back(
                {RAFTARIUM_TEXT("GivenLogs",
                                "All nodes start as followers. To make one the leader of the next term, time it out."),
                 {}});
        if (const auto row = std::ranges::find_if(m_rows, &LogLine::hasWideSpace); row != m_rows.end())
            m_notes.push_back({RAFTARIUM_TEXT("GivenLogs",
                                              "The wider space in line {0} was ignored. If it stands for a missing "
                                              "entry, the log is impossible, because a Raft log has no gaps."),
                               {row->number}});
        const auto startsWithOwnNumber = [this](const NumberedLine& row) {
            return row.label.empty() && std::cmp_equal(row.node.termAt(1), &row - m_rows.data() + 1);
        };
        // Such logs are impossible, because no majority could have elected the last leader.
        if (m_rows.size() > 1 && std::ranges::all_of(m_rows, startsWithOwnNumber))
            m_notes.push_back(
                {RAFTARIUM_TEXT("GivenLogs", "If the first number of each line names the node, put a colon after it."),
                 {}});
        ParsedLogs parsed{std::move(logs), std::move(m_notes)};
        for (const NumberedLine& row : m_rows) parsed.labels.push_back(row.typedLabel);
        return parsed;
    }

private:
    GivenLogs logsOfRows() const {
        GivenLogs logs;
        for (const NumberedLine& row : m_rows) logs.nodes.push_back(row.node);
        return logs;
    }

    std::optional<std::size_t> rowOf(const std::string& name) const {
        for (std::size_t row = 0; row < m_rows.size() && !name.empty(); ++row)
            if (m_rows[row].label == name) return row;
        for (std::size_t row = 0; row < m_rows.size(); ++row)
            if (name == givenNodeName(row) || name == std::to_string(row + 1)) return row;
        return std::nullopt;
    }

    // In "Server 1 1 1 2" and "Server 2 1 1", the first numbers belong to the labels.
    void completeLabels() {
        std::vector<NumberedLine*> rows;
        GivenNode numbers;
        for (NumberedLine& row : m_rows) {
            if (!row.mayEndLabel || std::ranges::count(m_rows, row.label, &LogLine::label) < 2) continue;
            rows.push_back(&row);
            numbers.entries.push_back(row.node.entries.front());
        }
        if (!countsUp(numbers)) rows.clear();
        // Beside "Server 1: 1 1", "Server 2" is an empty log.
        for (NumberedLine& row : m_rows) {
            const auto isNumbered = [&row](const LogLine& other) { return patternOf(other.label) == row.label + "#"; };
            if (row.mayEndLabel && !std::ranges::contains(rows, &row) &&
                (std::ranges::any_of(m_rows, isNumbered) ||
                 (m_rows.size() == 1 && row.node.entries.size() == 1 && namesNodes(row.label))))
                rows.push_back(&row);
        }
        for (NumberedLine* const row : rows) {
            row->label += std::to_string(row->node.termAt(1));
            row->typedLabel += " " + std::to_string(row->node.termAt(1));
            row->hasWideSpace = false;
            row->node.entries.erase(row->node.entries.begin());
            row->digits = row->node.entries.size() == 1 ? std::to_string(row->node.termAt(1)) : "";
        }
    }

    // A first row such as "1 2 3 4" may hold the indexes.
    base::Status findIndexRow() {
        const NumberedLine first = m_rows.front();
        if (m_indexes || m_rows.size() < 2 || !countsUp(first.node) || first.namesLeader ||
            first.pairs >= LogLine::Pairs::ambiguous)
            return {};
        const std::string pattern = patternOf(first.label), next = patternOf(m_rows[1].label);
        const bool isKnownHeading = namesNodes(first.label) || (pattern.empty() && !next.empty()) ||
                                    (m_hasBorderBelowFirstRow && (pattern != next || pattern == "word"));
        if (!isKnownHeading) {
            const GivenLogs asLog = logsOfRows(), asIndexes{{asLog.nodes.begin() + 1, asLog.nodes.end()}};
            const bool hasPairs = std::ranges::contains(m_rows, LogLine::Pairs::required, &LogLine::pairs);
            const bool spansAll = first.node.entries.size() * (hasPairs ? 2 : 1) >= asIndexes.lastIndex();
            if ((pattern == next && !pattern.empty()) || !spansAll || first.node.entries.size() < 2) return {};
            if (!hasPairs && first.node.termAt(1) > 0 && m_rows.size() <= kNodesMax && !findImpossibility(asLog))
                return errorAt(first.number,
                               {RAFTARIUM_TEXT("GivenLogs",
                                               "this could be a log or the indexes. Start it with a label like those "
                                               "of the other nodes, such as “S1:”, or with “index:”"),
                                {}});
            // A student may be asking why this very log is impossible.
            if (pattern.empty() && !hasPairs && first.node.termAt(1) > 1) return {};
        }
        m_notes.push_back(
            {RAFTARIUM_TEXT("GivenLogs",
                            "Line {0} was read as the indexes. If it is a log, give it a label such as “S1:”."),
             {first.number}});
        m_indexes = first;
        m_rows.erase(m_rows.begin());
        return {};
    }

    // A pasted title such as "Figure 7", a mistyped option or a row of nextIndex values looks like a log with an odd
    // label.
    base::Status checkLabels() {
        for (const NumberedLine& row : m_rows) {
            const auto plainer = std::ranges::count_if(m_rows, [&row](const LogLine& other) {
                return patternOf(other.label) != "word" &&
                       (patternOf(row.label) == "word" || other.label.size() + 1 < row.label.size());
            });
            const bool mayBeTopLog = &row == &m_rows.front() && row.node.entries.size() > 1;
            if (patternOf(row.label) == patternOf(m_rows[&row == &m_rows.front() ? m_rows.size() - 1 : 0].label) ||
                row.namesLeader || mayBeTopLog || 2 * plainer < std::ssize(m_rows))
                continue;
            return errorAt(row.number,
                           {RAFTARIUM_TEXT("GivenLogs",
                                           "“{0}” does not look like the other nodes. Delete the line if it is a "
                                           "title, correct it if it is an option, or label it like the others"),
                            {row.typedLabel}});
        }
        return {};
    }

    // Returns the rows with one entry for each pair, or nothing unless the indexes count up from the same start in
    // each.
    std::optional<std::pair<GivenLogs, std::uint64_t>> pairedLogs(bool isIndexFirst) const {
        GivenLogs logs = logsOfRows();
        std::optional<std::uint64_t> start = m_indexes ? std::optional(m_indexes->node.termAt(1)) : std::nullopt;
        for (GivenNode& node : logs.nodes) {
            const std::vector<GivenEntry> numbers = std::exchange(node.entries, {});
            for (std::size_t at = 0; at < numbers.size(); at += 2) {
                const std::uint64_t index = numbers[at + (isIndexFirst ? 0 : 1)].term;
                if (!start) start = index;
                if (index != *start + at / 2) return std::nullopt;
                node.entries.push_back({numbers[at + (isIndexFirst ? 1 : 0)].term, numbers[at + 1].write});
            }
        }
        return std::pair(std::move(logs), start.value_or(1));
    }

    // In "1-1 1-2 2-3", the number that counts up is the index.
    base::Status readPairs() {
        using enum LogLine::Pairs;
        const auto paired = std::ranges::max_element(m_rows, {}, &LogLine::pairs);
        const auto plain = std::ranges::find_if(
            m_rows, [](const LogLine& row) { return row.pairs == none && !row.node.entries.empty(); });
        const auto isNumbered = [](const LogLine& row) {
            return row.node.entries.empty() || (countsUp(row.node) && row.node.termAt(1) == 1);
        };
        const auto askWhich = [](std::size_t line) {
            return errorAt(line, {RAFTARIUM_TEXT("GivenLogs",
                                                 "cannot tell which numbers are terms and which are indexes. Write "
                                                 "only the term of each entry, as in S1: 1 1 2(x=5)"),
                                  {}});
        };
        const auto colons = std::ranges::find_if(
            m_rows, [](const LogLine& row) { return row.hasColonWrites && row.node.entries.size() > 1; });
        if (colons != m_rows.end() && std::ranges::all_of(m_rows, isNumbered)) return askWhich(colons->number);
        if (paired->pairs <= possible || (paired->pairs == ambiguous && plain != m_rows.end())) return {};
        if (plain != m_rows.end()) return errorAt(plain->number, textOf(mixedCellsError()));
        const auto termFirst = pairedLogs(false), indexFirst = pairedLogs(true);
        if (paired->pairs == ambiguous || (!termFirst && !indexFirst) ||
            (termFirst && indexFirst && termFirst != indexFirst))
            return askWhich(paired->number);
        const auto& [logs, start] = termFirst ? *termFirst : *indexFirst;
        for (std::size_t row = 0; row < m_rows.size(); ++row) {
            m_rows[row].node = logs.nodes[row];
            m_rows[row].digits.clear();
            m_rows[row].hasWideSpace = false;
        }
        if (m_indexes) return {};
        m_indexes.emplace().number = paired->number;
        m_indexes->node.entries = {{start}};
        return {};
    }

    // "1112" is four entries, unless another log shows that terms have several digits. "11" can be either.
    base::Status splitDigits() {
        const auto first = std::ranges::find_if(m_rows, [](const LogLine& row) { return row.digits.size() > 1; });
        const bool hasLongTerms = std::ranges::any_of(m_rows, [](const LogLine& row) {
            return row.digits.empty() ? row.node.lastTerm() > 9 : row.digits.find('0') != std::string::npos;
        });
        if (first == m_rows.end()) return {};
        if (!hasLongTerms && std::ranges::all_of(m_rows, [](const LogLine& row) { return row.digits.size() < 3; }))
            return errorAt(
                first->number,
                {RAFTARIUM_TEXT(
                     "GivenLogs",
                     "“{0}” could be one entry or two. Put a comma after a single term, or a space between two"),
                 {first->digits}});
        m_notes.push_back({hasLongTerms
                               ? RAFTARIUM_TEXT("GivenLogs",
                                                "In line {0}, the number was read as one entry. For "
                                                "several entries, put spaces between their terms.")
                               : RAFTARIUM_TEXT("GivenLogs",
                                                "Digits without spaces, as in line {0}, were read as one entry "
                                                "each. For a single term, put a comma after the number."),
                           {first->number}});
        for (NumberedLine& row : m_rows) {
            if (hasLongTerms || row.digits.size() < 2) continue;
            row.node.entries.clear();
            for (const char digit : row.digits) row.node.entries.push_back({static_cast<std::uint64_t>(digit - '0')});
        }
        return {};
    }

    // A row that is wider than its heading has a number that is no entry, such as that of its node.
    base::Status checkColumns() {
        const std::size_t columns = m_indexes ? m_indexes->node.entries.size() : 0;
        for (const NumberedLine& row : m_rows)
            if (columns > 1 && row.node.entries.size() > columns)
                return errorAt(row.number,
                               {RAFTARIUM_TEXT("GivenLogs",
                                               "this row has {0} numbers, but line {1} has only {2} indexes. If the "
                                               "first number names the node, put a colon after it"),
                                {row.node.entries.size(), m_indexes->number, columns}});
        return {};
    }

    // A slide may show only the ends of the logs.
    base::Status alignToIndexes() {
        const std::uint64_t first = m_indexes ? m_indexes->node.termAt(1) : 1;
        if (first == 0)
            m_notes.push_back(
                {RAFTARIUM_TEXT("GivenLogs", "Raft counts entries from 1, so index 0 becomes entry 1, and so on."),
                 {}});
        if (first <= 1) return {};
        if (first > kMaxGivenEntries) return tooManyEntries(m_indexes->number);
        for (NumberedLine& row : m_rows) row.node.entries.insert(row.node.entries.begin(), first - 1, GivenEntry{1});
        m_notes.push_back(
            {RAFTARIUM_TEXT("GivenLogs",
                            "The indexes start at {0}, so each log was filled up to there with entries of term 1."),
             {first}});
        return {};
    }

    std::uint64_t shownToIndex(std::uint64_t index) const {
        return index + (m_indexes && m_indexes->node.termAt(1) == 0 ? 1 : 0);
    }

    // Every node that has the committed entries knows the same commit index.
    base::Status applyCommitsOfRows(GivenLogs& logs) const {
        for (const NumberedLine& row : m_rows)
            if (row.commitIndex) logs.commitIndex = std::max(logs.commitIndex, shownToIndex(*row.commitIndex));
        for (std::size_t row = 0; row < m_rows.size(); ++row)
            if (const auto& own = m_rows[row].commitIndex; own && shownToIndex(*own) < logs.commitIndexOf(row))
                return errorAt(
                    m_rows[row].number,
                    {RAFTARIUM_TEXT(
                         "GivenLogs",
                         "the nodes cannot start with different commit indexes. Give one for all, as in commit: 2"),
                     {}});
        return {};
    }

    base::Status applySettings(const NumberedLine& line, GivenLogs& logs) const {
        if (line.commitIndex) logs.commitIndex = shownToIndex(*line.commitIndex);
        for (std::size_t at = 0; at < line.settings.size(); ++at) {
            const LogLine::NodeSetting& setting = line.settings[at];
            if (setting.node.empty()) {
                for (GivenNode& node : logs.nodes) node.term = node.term != 0 ? node.term : setting.term;
                continue;
            }
            auto row = rowOf(setting.node);
            // In "down: Node A", the label has two words.
            if (!row && setting.isDown && at + 1 < line.settings.size())
                row = rowOf(setting.node + line.settings[++at].node);
            if (!row)
                return errorAt(
                    line.number,
                    {RAFTARIUM_TEXT("GivenLogs", "there is no node “{0}”. Use a row’s label, or a name from n1 to {1}"),
                     {setting.node, givenNodeName(m_rows.size() - 1)}});
            if (setting.term != 0) logs.nodes[*row].term = setting.term;
            if (setting.isDown) logs.nodes[*row].isDown = true;
        }
        return {};
    }

    std::vector<NumberedLine> m_rows, m_settings;
    std::optional<NumberedLine> m_indexes;
    std::vector<base::Text> m_notes;
    bool m_namesLeader = false, m_hasBorderBelowFirstRow = false;
};

}  // namespace log_notation
}  // namespace

base::Result<ParsedLogs> parseGivenLogs(std::string_view text) {
    using namespace log_notation;
    if (text.size() > kMaxGivenLogsBytes)
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("GivenLogs",
                            "The text is too long. The limits are {0} nodes, {1} entries in each log, and {2} KiB."),
             {kNodesMax, kMaxGivenEntries, kMaxGivenLogsBytes >> 10}});
    // A slide's text box breaks lines with a vertical tab.
    const std::string lines = absl::StrReplaceAll(
        std::string(text), {{"\r\n", "\n"}, {"\r", "\n"}, {"\v", "\n"}, {"\u2028", "\n"}, {"\u2029", "\n"}});
    Parser parser;
    std::size_t number = 0;
    for (const auto& part : absl::StrSplit(lines, '\n')) {
        ++number;
        const std::string_view typed(part.data(), part.size());
        if (base::utf8TextLength(typed) < typed.size())
            return errorAt(number,
                           {RAFTARIUM_TEXT("GivenLogs", "this is not UTF-8 text, so save the file as UTF-8"), {}});
        if (typed.starts_with("```")) continue;
        for (const std::string_view statement : splitAtSemicolons(typed)) {
            auto line = parseLogLine(statement);
            if (!line) return errorAt(number, textOf(line.error()));
            if (auto added = parser.addLine({std::move(*line), number}); !added) return added.error();
        }
    }
    return parser.finish();
}

base::Result<ParsedLogs> parsePossibleLogs(std::string_view text) {
    auto parsed = parseGivenLogs(text);
    const auto impossible = parsed ? findImpossibility(parsed->logs) : std::nullopt;
    if (!impossible) return parsed;
    // A line that was misread may be the cause.
    base::Text reason = impossible->text();
    for (const base::Text& note : parsed->notes) reason = {RAFTARIUM_TEXT("StateCaption", "{0} {1}"), {reason, note}};
    return base::sayError(base::Errc::invalidArgument, reason);
}

std::string formatGivenLogs(const GivenLogs& logs) {
    std::string text, settings;
    for (std::size_t row = 0; row < logs.nodes.size(); ++row) {
        const GivenNode& node = logs.nodes[row];
        text += givenNodeName(row) + ":";
        for (const auto& [term, write] : node.entries) {
            text += " " + std::to_string(term);
            if (write.kind == GivenWrite::Kind::noop) text += "(noop)";
            if (write.kind == GivenWrite::Kind::put) text += "(" + write.key + "=" + write.value + ")";
        }
        text += node.entries.size() == 1 && node.lastTerm() > 9 ? ",\n" : "\n";
        if (node.term != 0) settings += "term: " + givenNodeName(row) + "=" + std::to_string(node.term) + "\n";
        if (node.isDown) settings += "down: " + givenNodeName(row) + "\n";
    }
    if (logs.commitIndex != 0) settings += "commit: " + std::to_string(logs.commitIndex) + "\n";
    return text + settings;
}

}  // namespace raftarium::control
