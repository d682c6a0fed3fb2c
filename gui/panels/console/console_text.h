// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the console has printed, in blocks of some lines, so that a long answer is shown as fast as a short one. The
// oldest go when there is too much.
#pragma once

#include <QByteArray>
#include <QString>

#include <deque>

namespace raftarium::gui {

struct ConsoleBlock {
    enum Kind { Command, Output, Error, Input };
    Kind kind = Output;
    QString text;
    int command = 0;  // the number of the command that it belongs to
    int lines = 0;
    bool open = false;  // its last line may go on
    // Of a command: how it went.
    bool running = false, failed = false;
    QString took;
};

class ConsoleText {
public:
    static constexpr int kLinesInBlock = 60, kLineMost = 4000, kBlocksMost = 500;

    // What changed: blocks from this one on; blocks that were taken away at the front.
    struct Change {
        int first = 0, removed = 0;
    };
    Change begin(const QString& command);
    int latest() const { return m_latest; }  // the number of that command
    // Bytes that are no UTF-8 are shown as U+FFFD. A line that is longer than kLineMost is cut. The text appears under
    // its own command, even if later ones have begun.
    Change add(int command, ConsoleBlock::Kind kind, const QString& text);
    Change end(int command, bool failed, const QString& took);
    void clear() { m_blocks.clear(); }
    const std::deque<ConsoleBlock>& blocks() const { return m_blocks; }

private:
    Change bounded(int first);
    std::size_t addLine(std::size_t end, int command, ConsoleBlock::Kind kind, QStringView line, bool whole);

    std::deque<ConsoleBlock> m_blocks;
    int m_latest = 0;
};

}  // namespace raftarium::gui
