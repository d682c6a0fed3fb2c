// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/course/thumbnail.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

namespace raftarium::course {
namespace {

constexpr std::string_view kIconNames[] = {"alarm", "append",    "client", "clock",    "disk",    "event",
                                           "grant", "heartbeat", "key",    "lease",    "lock",    "power",
                                           "read",  "reject",    "shield", "snapshot", "timeout", "tombstone",
                                           "user",  "victim",    "vote",   "watcher"};
constexpr double kCellPitch = 18;

// ThumbnailParser consumes the words of one command at a time. An invalid word marks the whole command as failed.
class ThumbnailParser {
public:
    bool parse(const std::string& command) {
        m_words = absl::StrSplit(command, ' ', absl::SkipEmpty());
        m_next = 0;
        parseCommand(word());
        return m_valid && m_next == m_words.size();
    }
    Thumbnail finish() {
        std::stable_sort(m_marks.begin(), m_marks.end(), [](const Mark& a, const Mark& b) { return a.kind < b.kind; });
        return std::move(m_marks);
    }

private:
    using Kind = Mark::Kind;

    void parseCommand(const std::string& name) {
        if (name == "ring") return parseRing();
        if (name == "logs") return parseLogs();
        if (name == "link") return parseLink({});
        if (name == "send") return parseLink(iconName());
        if (name == "line") return parseLine(Kind::line);
        if (name == "wall") return parseLine(Kind::wall);
        if (name == "arrow") return parseLine(Kind::arrow);
        if (name == "timer") {
            Mark timer = node();
            timer.kind = Kind::timer;
            timer.value = number(100);
            return m_marks.push_back(timer);
        }
        const std::string subject = name == "icon" ? iconName() : name == "node" ? word() : std::string();
        const double x = number(kThumbnailWidth), y = number(kThumbnailHeight);
        if (name == "cells") return addCells(word(), x, y, kCellPitch);
        const double size = number(kThumbnailWidth);
        if (name == "node") return addNode(subject, x, y, size);
        if (name == "icon") return void(add(Kind::icon, x, y, size).text = subject);
        if (name == "text") return void(add(Kind::text, x, y, size).text = rest());
        if (name == "bar") return void(add(Kind::bar, x, y, size).value = number(100));
        const std::string cell = word();
        m_valid = m_valid && name == "box" && cell.size() == 1;
        if (m_valid) addCell(cell.front(), x, y, size).text = rest();
    }

    void parseRing() {
        const double centerX = number(kThumbnailWidth);
        const std::size_t count = m_words.size() - m_next, first = m_nodes.size();
        const bool small = count <= 3;
        for (std::size_t i = 0; i < count; ++i) {
            const double angle = 2 * std::numbers::pi * static_cast<double>(i) / static_cast<double>(count);
            addNode(word(), centerX + (small ? 39 : 42) * std::sin(angle),
                    (small ? 55 : 51) - (small ? 27 : 29) * std::cos(angle), small ? 12 : 9);
        }
        for (std::size_t a = first; a < m_nodes.size(); ++a)
            for (std::size_t b = a + 1; b < m_nodes.size(); ++b) addLink(m_nodes[a], m_nodes[b]);
        m_valid = m_valid && count >= 2;
    }

    // Each word is a row, such as "L2:112": a node and its log.
    void parseLogs() {
        const auto rows = static_cast<double>(m_words.size() - m_next);
        const double rowPitch = std::min(26.0, 82 / rows), cellPitch = std::min(20.0, rowPitch);
        m_valid = m_valid && rows > 0;
        for (double y = 47 - rowPitch * (rows - 1) / 2; m_next < m_words.size(); y += rowPitch) {
            const std::pair<std::string, std::string> row = absl::StrSplit(word(), ':');
            const double left = 78 - cellPitch * static_cast<double>(row.second.size() + 1) / 2;
            addNode(row.first, left, y, rowPitch * 0.29);
            addCells(row.second, left + cellPitch * 1.25, y, cellPitch);
        }
    }

    void parseLink(const std::string& icon) {
        const Mark from = node(), to = node();
        addLink(from, to);
        if (!icon.empty()) add(Kind::icon, (from.x + to.x) / 2, (from.y + to.y) / 2, 7).text = icon;
    }

    void parseLine(Kind kind) {
        const double x = number(kThumbnailWidth), y = number(kThumbnailHeight);
        Mark& line = add(kind, x, y, 0);
        line.toX = number(kThumbnailWidth);
        line.toY = number(kThumbnailHeight);
    }

    Mark& add(Kind kind, double x, double y, double size) {
        Mark& mark = m_marks.emplace_back();
        mark.kind = kind;
        mark.x = x;
        mark.y = y;
        mark.size = size;
        return mark;
    }

    // The line stops short of both nodes, because a learner's disc is translucent.
    void addLink(const Mark& from, const Mark& to) {
        const double angle = std::atan2(to.y - from.y, to.x - from.x);
        const double dx = 1.4 * std::cos(angle), dy = 1.4 * std::sin(angle);
        Mark& line = add(Kind::line, from.x + dx * from.size, from.y + dy * from.size, 0);
        line.toX = to.x - dx * to.size;
        line.toY = to.y - dy * to.size;
    }

    void addNode(const std::string& code, double x, double y, double radius) {
        const bool hasTerm = code.size() == 2 && code.find_first_of("LFCNP") == 0 && code[1] >= '0' && code[1] <= '7';
        m_valid = m_valid && (hasTerm || code == "X");
        Mark& mark = add(Kind::node, x, y, radius);
        mark.state = hasTerm ? code[0] : 'X';
        mark.value = hasTerm ? code[1] - '0' : 0;
        m_nodes.push_back(mark);
    }

    Mark& addCell(char code, double x, double y, double width) {
        Mark& cell = add(Kind::cell, x, y, width);
        cell.state = code;
        for (const auto& [firstTerm, state] : {std::pair{'1', 'c'}, {'a', 'u'}, {'A', '!'}}) {
            if (code < firstTerm || code >= firstTerm + 7) continue;
            cell.state = state;
            cell.value = code - firstTerm + 1;
        }
        m_valid = m_valid && (cell.value > 0 || code == '.' || code == '-');
        return cell;
    }

    void addCells(const std::string& codes, double x, double y, double pitch) {
        m_valid = m_valid && !codes.empty();
        for (const char code : codes) {
            addCell(code, x, y, pitch - 3);
            x += pitch;
        }
    }

    std::string word() {
        if (m_next < m_words.size()) return m_words[m_next++];
        m_valid = false;
        return {};
    }
    std::string rest() {
        const auto first = static_cast<std::ptrdiff_t>(std::exchange(m_next, m_words.size()));
        return absl::StrJoin(m_words.begin() + first, m_words.end(), " ");
    }
    int number(double max) {
        int value = 0;
        const bool valid = absl::SimpleAtoi(word(), &value) && value >= 0 && value <= max;
        m_valid = m_valid && valid;
        return valid ? value : 0;
    }
    std::string iconName() {
        std::string name = word();
        m_valid = m_valid && std::ranges::find(kIconNames, name) != std::end(kIconNames);
        return name;
    }
    // Nodes are numbered from 1 in the order they were added.
    Mark node() {
        const auto position = static_cast<std::size_t>(number(static_cast<double>(m_nodes.size())));
        m_valid = m_valid && position > 0;
        return position > 0 ? m_nodes[position - 1] : Mark();
    }

    std::vector<std::string> m_words;
    std::size_t m_next = 0;
    bool m_valid = true;
    Thumbnail m_marks, m_nodes;
};

}  // namespace

std::span<const std::string_view> iconNames() { return kIconNames; }

base::Result<Thumbnail> parseThumbnail(std::string_view description) {
    ThumbnailParser parser;
    const std::vector<std::string> commands = absl::StrSplit(std::string(description), ';', absl::SkipWhitespace());
    for (const std::string& command : commands)
        if (!parser.parse(command))
            return base::Error{base::Errc::invalidArgument, "invalid thumbnail command \"" +
                                                                std::string(absl::StripAsciiWhitespace(command)) +
                                                                "\"; see resources/course/README.md"};
    return parser.finish();
}

}  // namespace raftarium::course
