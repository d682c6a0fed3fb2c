// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// From two values to the lines that are shown: in one form, cut to the width, with what is the same folded.
#include "gui/keys/value/value_lines.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr std::size_t kSameAround = 3;  // lines that are the same, shown around those that differ
constexpr int kHexWide = 76;            // columns that sixteen bytes take

// A line in pieces of `columns` characters, of which a tab takes up to four.
void wrapValueLine(std::vector<ValueLines::Line>& out, const std::string& line, char sign, int columns) {
    const QString text = QString::fromStdString(line);
    qsizetype from = 0;
    do {
        qsizetype end = from;
        for (int room = columns; end < text.size(); ++end) {
            room -= text[end] == QLatin1Char('\t') ? 4 : 1;
            if (room < 0 && end > from) break;
        }
        if (end < text.size() && end > from + 1 && text[end - 1].isHighSurrogate()) --end;
        out.push_back({text.mid(from, end - from), sign, 0, from > 0});
        from = end;
    } while (from < text.size());
}

ValueForm formOf(ValueLines::Form form) {
    return form == ValueLines::Json      ? ValueForm::json
           : form == ValueLines::Hex     ? ValueForm::hex
           : form == ValueLines::Escaped ? ValueForm::escaped
                                         : ValueForm::text;
}

// Which lines of a comparison are shown; the others are folded.
std::vector<bool> nearChanges(const std::vector<LineChange>& changes) {
    std::vector<bool> near(changes.size(), false);
    for (std::size_t i = 0; i < changes.size(); ++i) {
        if (changes[i].sign == ' ') continue;
        const std::size_t end = std::min(changes.size(), i + kSameAround + 1);
        for (std::size_t j = i - std::min(i, kSameAround); j < end; ++j) near[j] = true;
    }
    return near;
}

}  // namespace

ValueLines::Shown ValueLines::show(const std::string* before, const std::string& after, Form form, int columns) {
    Shown out;
    out.json = isJson(after) && (!before || isJson(*before));
    out.text = isPlainText(after) && (!before || isPlainText(*before));
    out.form = form != Automatic ? form : out.json ? Json : out.text ? Text : Hex;
    out.same = before && *before == after;
    const std::size_t perLine = columns >= kHexWide ? 16 : 8;
    const std::vector<std::string> now = valueLines(after, formOf(out.form), perLine);
    if (!before || out.same) {
        for (const std::string& line : now) wrapValueLine(out.lines, line, ' ', columns);
        return out;
    }
    const std::vector<std::string> old = valueLines(*before, formOf(out.form), perLine);
    const std::vector<LineChange> changes = compareLines(old, now);
    const std::vector<bool> shown = nearChanges(changes);
    for (std::size_t i = 0; i < changes.size();) {
        std::size_t end = i;
        while (end < changes.size() && !shown[end]) ++end;
        if (end > i + 1) {
            out.lines.push_back({{}, ' ', static_cast<int>(end - i), false});
            i = end;
            continue;
        }
        const LineChange& change = changes[i++];
        wrapValueLine(out.lines, (change.sign == '-' ? old : now)[change.line], change.sign, columns);
    }
    if (out.json) out.paths = comparePaths(*before, after);
    return out;
}

}  // namespace raftarium::gui
