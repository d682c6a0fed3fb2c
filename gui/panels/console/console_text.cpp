// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/console/console_text.h"

#include <algorithm>

namespace raftarium::gui {

ConsoleText::Change ConsoleText::bounded(int first) {
    int removed = 0;
    while (m_blocks.size() > kBlocksMost) {
        m_blocks.pop_front();
        ++removed;
    }
    return {std::max(0, first - removed), removed};
}

ConsoleText::Change ConsoleText::begin(const QString& command) {
    ConsoleBlock block;
    block.kind = ConsoleBlock::Command;
    block.text = command;
    block.command = ++m_latest;
    block.running = true;
    m_blocks.push_back(block);
    return bounded(static_cast<int>(m_blocks.size()) - 1);
}

// Adds the line after the first `end` blocks, and returns the position after it.
std::size_t ConsoleText::addLine(std::size_t end, int command, ConsoleBlock::Kind kind, QStringView line, bool whole) {
    const bool fits = end > 0 && m_blocks[end - 1].command == command && m_blocks[end - 1].kind == kind;
    const bool goesOn = fits && m_blocks[end - 1].open;
    // Qt draws only the visible part of a string of over 10,000 characters, which can leave gaps in a list.
    const auto isFull = [](const ConsoleBlock& block) {
        return block.lines >= kLinesInBlock || block.text.size() >= kLineMost;
    };
    if (!goesOn && (!fits || isFull(m_blocks[end - 1]))) {
        ConsoleBlock block;
        block.kind = kind;
        block.command = command;
        m_blocks.insert(m_blocks.begin() + static_cast<std::ptrdiff_t>(end++), block);
    }
    ConsoleBlock& block = m_blocks[end - 1];
    if (!goesOn) {
        if (block.lines > 0) block.text += QLatin1Char('\n');
        ++block.lines;
    }
    const qsizetype before = block.text.size() - (block.text.lastIndexOf(QLatin1Char('\n')) + 1);
    if (before + line.size() <= kLineMost)
        block.text += line;
    else if (before <= kLineMost)
        block.text += line.left(kLineMost - before).toString() + QStringLiteral("…");
    block.open = !whole;
    return end;
}

ConsoleText::Change ConsoleText::add(int command, ConsoleBlock::Kind kind, const QString& text) {
    const auto last = std::ranges::find(m_blocks.rbegin(), m_blocks.rend(), command, &ConsoleBlock::command);
    std::size_t position = last == m_blocks.rend() ? m_blocks.size() : static_cast<std::size_t>(m_blocks.rend() - last);
    const int first = std::max(0, static_cast<int>(position) - 1);
    QStringView rest(text);
    while (!rest.isEmpty()) {
        const qsizetype end = rest.indexOf(QLatin1Char('\n'));
        position = addLine(position, command, kind, end < 0 ? rest : rest.left(end), end >= 0);
        rest = end < 0 ? QStringView() : rest.mid(end + 1);
    }
    return bounded(first);
}

ConsoleText::Change ConsoleText::end(int command, bool failed, const QString& took) {
    for (std::size_t i = m_blocks.size(); i-- > 0;) {
        if (m_blocks[i].kind != ConsoleBlock::Command || m_blocks[i].command != command) continue;
        m_blocks[i].running = false;
        m_blocks[i].failed = failed;
        m_blocks[i].took = took;
        return {static_cast<int>(i), 0};
    }
    return {static_cast<int>(m_blocks.size()), 0};
}

}  // namespace raftarium::gui
