// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of ValueLines that works on the lines on screen: folds, navigation and copying.
#include "cluster/inspect/values/value_format.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_bytes.h"
#include "gui/workspaces/keys/value/value_lines.h"

#include <QClipboard>
#include <QGuiApplication>

#include <algorithm>
#include <iterator>

namespace raftarium::gui {

QString ValueLines::note() const {
    if (m_shown.identity.note) return say(*m_shown.identity.note);
    if (m_shown.identity.format == inspect::ValueFormat::kubernetes) return tr("Decoded from Kubernetes protobuf");
    if (m_shown.identity.format == inspect::ValueFormat::cbor) return tr("Decoded from CBOR");
    return m_shown.identity.format == inspect::ValueFormat::protobuf ? tr("Protobuf, decoded by field number")
                                                                     : QString();
}

int ValueLines::changeCount() const {
    return static_cast<int>(std::ranges::count_if(m_shown.lines, &DiffRow::startsChange));
}

int ValueLines::nextChange(int row, bool backward) const {
    const int count = rowCount();
    for (int step = 1; step <= count; ++step) {
        const int next = ((backward ? std::max(0, row) - step : row + step) % count + count) % count;
        if (m_shown.lines[static_cast<std::size_t>(next)].startsChange) return next;
    }
    return -1;
}

void ValueLines::expand(int row) {
    if (row < 0 || row >= rowCount()) return;
    auto& lines = m_shown.lines;
    std::vector<DiffRow> hidden = std::exchange(lines[static_cast<std::size_t>(row)].hidden, {});
    if (hidden.empty()) return;
    lines[static_cast<std::size_t>(row)] = std::move(hidden.front());  // a fold has several lines
    emit dataChanged(index(row), index(row));
    beginInsertRows({}, row + 1, row + static_cast<int>(hidden.size()) - 1);
    lines.insert(lines.begin() + row + 1, std::make_move_iterator(hidden.begin() + 1),
                 std::make_move_iterator(hidden.end()));
    endInsertRows();
    emit stateChanged();
}

void ValueLines::expandAll() {
    beginResetModel();
    for (DiffRow& line : std::exchange(m_shown.lines, {})) {
        if (line.hidden.empty())
            m_shown.lines.push_back(std::move(line));
        else
            std::ranges::move(line.hidden, std::back_inserter(m_shown.lines));
    }
    endResetModel();
    emit stateChanged();
}

void ValueLines::copy() const {
    if (!m_values || (secret() && !m_revealed)) return;
    if (m_doubtful && m_source && m_source->session())
        m_source->session()->actions()->say(tr("The copied value is a guess, because the files do not prove it."), {},
                                            true);
    const std::string& value = m_values->after;
    if (m_shown.structured && (m_shown.form == Decoded || (m_shown.form == Json && !m_shown.json))) {
        const inspect::DecodedValue decoded = inspect::decodeValue(value);
        const std::string text = m_shown.form == Json ? inspect::valueAsJson(decoded) : inspect::valueAsYaml(decoded);
        QGuiApplication::clipboard()->setText(QString::fromStdString(text));
        return;
    }
    const QByteArray bytes = QByteArray::fromRawData(value.data(), static_cast<qsizetype>(value.size()));
    const bool escaped = m_shown.form == Escaped || !isPlainText(value);
    QGuiApplication::clipboard()->setText(m_shown.form == Hex ? TypedBytes::write(bytes, TypedBytes::Hex)
                                          : escaped           ? textOfBytes(value)
                                                              : TypedBytes::write(bytes, TypedBytes::Text));
}

QString ValueLines::textBetween(int firstRow, int firstColumn, int lastRow, int lastColumn) const {
    QString out;
    const int last = std::min(lastRow, rowCount() - 1);
    for (int row = std::max(0, firstRow); row <= last; ++row) {
        const DiffRow& line = m_shown.lines[static_cast<std::size_t>(row)];
        if (line.folded > 0) continue;
        if (row > firstRow && !line.wrapped) out += QLatin1Char('\n');
        const int from = row == firstRow ? firstColumn : 0;
        out += line.text.mid(from, row == lastRow ? lastColumn - from : -1);
    }
    return out;
}

}  // namespace raftarium::gui
