// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/value/diff_rows.h"

#include "cluster/inspect/values/compare_lines.h"
#include "gui/workspaces/keys/value/text_lines.h"

#include <QStringList>
#include <climits>

#include <algorithm>
#include <span>

namespace raftarium::gui {

namespace {

constexpr std::size_t kTextContextLines = 3, kFieldContextLines = 2, kFoldLinesMin = 3;
constexpr qsizetype kFoldNamesMax = 8;
constexpr std::ptrdiff_t kPairingDistance = 8;  // added lines that are searched for a removed line's counterpart

// DiffLine is a whole line, before it is wrapped.
struct DiffLine {
    DiffRow row;
    int indent = 0;  // an item of a YAML list counts as deeper than the list's name
    bool startsFolded = false, masked = false, visible = false;
};

DiffLine diffLineOf(const DiffText& text, std::size_t index, bool structured) {
    DiffLine line;
    const std::string& bytes = text.lines[index];
    line.startsFolded = !text.folded.empty() && text.folded[index];
    line.masked = !text.secretFrom.empty() && text.secretFrom[index] < bytes.size();
    line.row.text = line.masked ? QString::fromStdString(bytes.substr(0, text.secretFrom[index])) + QString(8, u'•')
                                : QString::fromStdString(bytes);
    if (!structured) return line;
    const std::size_t spaces = std::min(bytes.find_first_not_of(' '), bytes.size());
    line.indent =
        spaces == bytes.size() ? INT_MAX : static_cast<int>(spaces) + (bytes.compare(spaces, 2, "- ") == 0 ? 1 : 0);
    const qsizetype colon = line.row.text.indexOf(u": ");
    line.row.nameEnd = static_cast<int>(colon >= 0                     ? colon + 1
                                        : line.row.text.endsWith(u':') ? line.row.text.size()
                                                                       : 0);
    return line;
}

// Marks what lies between the common beginning and the common end of two lines, widened to whole words.
void markChangedPart(DiffLine& removed, DiffLine& added) {
    if (removed.masked || added.masked) return;
    const QString &old = removed.row.text, &now = added.row.text;
    const auto inWord = [](QChar c) {
        return c.isSurrogate() || c == u'.' || (c.unicode() < 0x2e80 && c.isLetterOrNumber());
    };
    const qsizetype shorter = std::min(old.size(), now.size());
    qsizetype head = 0, tail = 0;
    while (head < shorter && old[head] == now[head]) ++head;
    while (tail < shorter - head && old[old.size() - 1 - tail] == now[now.size() - 1 - tail]) ++tail;
    constexpr int kWordMax = 24;
    for (int i = 0; i < kWordMax && head > 0 && inWord(old[head - 1]); ++i) --head;
    for (int i = 0; i < kWordMax && tail > 0 && inWord(old[old.size() - tail]); ++i) --tail;
    if (tail == 0 && QStringView(old).left(head).trimmed().isEmpty()) return;  // the whole line changed
    for (DiffRow* row : {&removed.row, &added.row}) {
        row->markFrom = static_cast<int>(head);
        row->markTo = static_cast<int>(row->text.size() - tail);
    }
}

// Puts the removed lines of a run first, and pairs each with the added line that has the same field name.
void pairChangedLines(std::span<DiffLine> run) {
    const auto firstAdded =
        std::stable_partition(run.begin(), run.end(), [](const DiffLine& line) { return line.row.sign == '-'; });
    const auto nameOf = [](const DiffLine& line) { return QStringView(line.row.text).left(line.row.nameEnd); };
    auto next = firstAdded;
    for (auto removed = run.begin(); removed != firstAdded; ++removed) {
        const auto end = next + std::min(kPairingDistance, run.end() - next);
        const auto added =
            std::find_if(next, end, [&](const DiffLine& line) { return nameOf(line) == nameOf(*removed); });
        if (added == end) continue;
        markChangedPart(*removed, *added);
        next = added + 1;
    }
}

std::vector<DiffLine> comparedLines(const DiffText& before, const DiffText& after, bool structured) {
    std::vector<DiffLine> lines;
    int oldNumber = 0, newNumber = 0;
    for (const inspect::LineChange& change : inspect::compareLines(before.lines, after.lines)) {
        DiffRow& row = lines.emplace_back(diffLineOf(change.sign == '-' ? before : after, change.line, structured)).row;
        row.sign = change.sign;
        if (change.sign != '+') row.oldNumber = ++oldNumber;
        if (change.sign != '-') row.newNumber = ++newNumber;
    }
    const auto changed = [](const DiffLine& line) { return line.row.sign != ' '; };
    for (auto run = std::find_if(lines.begin(), lines.end(), changed); run != lines.end();) {
        const auto end = std::find_if_not(run, lines.end(), changed);
        pairChangedLines({run, end});
        run->row.startsChange = true;
        run = std::find_if(end, lines.end(), changed);
    }
    return lines;
}

// Shows the changes, their context and their parent fields. Returns false if nothing changed.
bool showChanges(std::vector<DiffLine>& lines, bool structured) {
    const bool onlyFolded =
        std::ranges::all_of(lines, [](const DiffLine& line) { return line.row.sign == ' ' || line.startsFolded; });
    const std::size_t context = structured ? kFieldContextLines : kTextContextLines;
    bool any = false;
    int childIndent = 0;
    for (std::size_t i = lines.size(); i-- > 0;) {
        DiffLine& line = lines[i];
        if (line.startsFolded && !onlyFolded) continue;
        if (line.row.sign != ' ') {
            any = true;
            childIndent = line.indent;
            for (std::size_t j = i - std::min(i, context); j < std::min(lines.size(), i + context + 1); ++j)
                lines[j].visible = onlyFolded || !lines[j].startsFolded;
        } else if (line.indent < childIndent) {
            line.visible = true;
            childIndent = line.indent;
        }
    }
    return any;
}

// Appends a line in pieces of `columns` cells. A tab takes up to four cells, and an East Asian character two.
void appendWrapped(std::vector<DiffRow>& rows, const DiffRow& line, int columns) {
    const QString& text = line.text;
    const auto length = static_cast<int>(text.size());
    int from = 0;
    do {
        int end = from;
        for (int room = columns; end < length; ++end) {
            room -= text[end] == u'\t' ? 4 : text[end].unicode() >= 0x2e80 && !text[end].isSurrogate() ? 2 : 1;
            if (room < 0 && end > from) break;
        }
        if (end < length && end > from + 1 && text[end - 1].isHighSurrogate()) --end;
        DiffRow& row = rows.emplace_back(line);
        row.text = text.mid(from, end - from);
        row.wrapped = from > 0;
        row.startsChange = line.startsChange && from == 0;
        for (int* position : {&row.markFrom, &row.markTo, &row.nameEnd})
            *position = std::clamp(*position, from, end) - from;
        from = end;
    } while (from < length);
}

DiffRow foldOf(std::span<const DiffLine> lines, int columns) {
    DiffRow fold;
    fold.folded = static_cast<int>(lines.size());
    QStringList names;
    QString field, changedField;  // a change is hidden only inside a field such as managedFields
    int outermost = INT_MAX;
    for (const DiffLine& line : lines) {
        appendWrapped(fold.hidden, line.row, columns);
        if (!line.startsFolded)
            field = line.row.text.left(std::clamp(line.row.nameEnd - 1, 0, 200)).trimmed().remove(u'"');
        if (line.row.sign != ' ' && ++fold.foldedChanges == 1) changedField = field;
        if (line.indent > outermost || line.startsFolded) continue;
        outermost = line.indent;
        if (line.row.nameEnd == 0 || names.size() > kFoldNamesMax) continue;
        QString name = field;
        if (name.startsWith(u"- ")) name.remove(0, 2);
        if (!names.contains(name)) names.append(names.size() == kFoldNamesMax ? QStringLiteral("…") : name);
    }
    fold.text = fold.foldedChanges > 0 ? changedField : names.join(u", ");
    return fold;
}

}  // namespace

std::vector<DiffRow> diffRows(const DiffText* before, const DiffText& after, const DiffOptions& options) {
    std::vector<DiffLine> lines;
    if (before) lines = comparedLines(*before, after, options.structured);
    for (std::size_t i = 0; !before && i < after.lines.size(); ++i)
        lines.emplace_back(diffLineOf(after, i, options.structured)).row.newNumber = static_cast<int>(i) + 1;
    if (!showChanges(lines, options.structured))
        for (DiffLine& line : lines) line.visible = !line.startsFolded;

    std::vector<DiffRow> rows;
    for (auto run = lines.begin(); run != lines.end();) {
        const auto end =
            std::find_if(run, lines.end(), [&](const DiffLine& line) { return line.visible != run->visible; });
        if (!run->visible && static_cast<std::size_t>(end - run) >= kFoldLinesMin)
            rows.push_back(foldOf({run, end}, options.columns));
        else
            for (; run != end; ++run) appendWrapped(rows, run->row, options.columns);
        run = end;
    }
    return rows;
}

}  // namespace raftarium::gui
