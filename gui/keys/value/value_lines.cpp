// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/keys/value/value_lines.h"

#include "gui/models/text/byte_text.h"
#include "gui/models/text/say.h"
#include "gui/models/text/typed_bytes.h"

#include <QClipboard>
#include <QGuiApplication>

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {
constexpr std::size_t kValueMax = 3 << 19;  // bytes that a request of etcd may have, unless it is told otherwise

// With a sign for each character at which Qt would begin a new line.
QString inOneLine(QString text) {
    for (QChar& each : text) {
        if (each == u'\r')
            each = u'␍';
        else if (each == QChar::LineSeparator || each == QChar::ParagraphSeparator || each == u'\uFDD0' ||
                 each == u'\uFDD1')
            each = u'␤';
    }
    return text;
}
}  // namespace

ValueLines::ValueLines(QObject* parent) : QAbstractListModel(parent) {}

int ValueLines::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_shown.lines.size());
}

QVariant ValueLines::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const Line& line = m_shown.lines[static_cast<std::size_t>(index.row())];
    switch (role) {
        case Qt::DisplayRole:
        case TextRole:
            return inOneLine(line.text);
        case SignRole:
            return line.sign == ' ' ? QString() : QString(QLatin1Char(line.sign));
        case FoldedRole:
            return line.folded;
        case WrappedRole:
            return line.wrapped;
        default:
            return {};
    }
}

QHash<int, QByteArray> ValueLines::roleNames() const {
    return {{TextRole, "line"}, {SignRole, "sign"}, {FoldedRole, "folded"}, {WrappedRole, "wrapped"}};
}

void ValueLines::setSource(KeySource* source) {
    if (source == m_source) return;
    m_source = source;
    ask();
}

void ValueLines::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    ask();
}

void ValueLines::setKey(const QByteArray& key) {
    if (key == m_key) return;
    m_key = key;
    m_form = Automatic;
    ask();
}

void ValueLines::setA(double revision) {
    if (std::exchange(m_a, static_cast<std::int64_t>(revision)) != static_cast<std::int64_t>(revision)) ask();
}

void ValueLines::setB(double revision) {
    if (std::exchange(m_b, static_cast<std::int64_t>(revision)) != static_cast<std::int64_t>(revision)) ask();
}

void ValueLines::setOldest(double revision) {
    const std::int64_t before = std::exchange(m_oldest, static_cast<std::int64_t>(revision));
    if (before < m_oldest && ((m_a != 0 && m_a < m_oldest) || m_b < m_oldest)) ask();
}

void ValueLines::setForm(Form form) {
    if (std::exchange(m_form, form) != form) ask();
}

void ValueLines::setColumns(int columns) {
    if (columns > 0 && std::exchange(m_columns, columns) != columns) ask();
}

// Several properties change at a time, and one question is asked.
void ValueLines::ask() {
    ++m_round;
    emit questionChanged();
    emit valueChanged();
    if (std::exchange(m_waiting, true)) return;
    QMetaObject::invokeMethod(
        this, [this] { read(); }, Qt::QueuedConnection);
}

void ValueLines::read() {
    m_waiting = m_asking = false;
    if (!m_active || !m_source) return;
    if (m_key.isEmpty() || m_b == 0) {
        finish({}, m_round);
        return;
    }
    // Values of a revision never change: they are read once.
    const bool known = m_values && m_values->key == m_key && m_values->a == m_a && m_values->b == m_b;
    m_asking = m_source->run<Answer>(
        this,
        [key = m_key, a = m_a, b = m_b, oldest = m_oldest, form = m_form, columns = m_columns,
         values = known ? m_values : nullptr](const KeySource::Store& store) {
            Answer answer;
            answer.values = values;
            if (!values) {
                auto read = std::make_shared<Values>();
                read->key = key;
                read->a = a;
                read->b = b;
                for (const auto& [revision, into] : {std::pair(a, &read->before), std::pair(b, &read->after)}) {
                    if (revision == 0) continue;
                    client::RangeOptions at;
                    at.revision = std::max(revision, oldest);
                    at.serializable = true;
                    auto found = store.range(key.toStdString(), at);
                    if (!found) {
                        answer.status = found.error();
                        return answer;
                    }
                    if (!found->kvs.empty()) *into = std::move(found->kvs.front().value);
                }
                read->size = store.valueSize ? store.valueSize(key.toStdString(), b) : read->after.size();
                answer.values = read;
            }
            answer.shown = show(a == 0 ? nullptr : &answer.values->before, answer.values->after, form, columns);
            return answer;
        },
        [this, round = m_round](Answer answer) { finish(std::move(answer), round); });
    emit stateChanged();
}

void ValueLines::finish(Answer answer, quint64 round) {
    if (round != m_round) return;  // a newer question is on its way
    m_asking = false;
    m_error = answer.status ? QString() : say(answer.status.error());
    beginResetModel();
    m_values = std::move(answer.values);
    m_shown = std::move(answer.shown);
    endResetModel();
    m_paths.show(m_shown.paths);
    emit stateChanged();
    emit valueChanged();
}

// While another key is being read, the value of the one before is still there.
bool ValueLines::editable() const {
    return m_values && m_values->key == m_key && m_values->b == m_b && m_values->after.size() <= kValueMax;
}

QByteArray ValueLines::value() const { return editable() ? QByteArray::fromStdString(m_values->after) : QByteArray(); }

void ValueLines::copy() const {
    if (!m_values) return;
    const std::string& value = m_values->after;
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
        const Line& line = m_shown.lines[static_cast<std::size_t>(row)];
        if (row > firstRow && !line.wrapped) out += QLatin1Char('\n');
        const int from = row == firstRow ? firstColumn : 0;
        out += line.text.mid(from, row == lastRow ? lastColumn - from : -1);
    }
    return out;
}

}  // namespace raftarium::gui
