// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/value/value_lines.h"

#include "gui/session/models/text/say.h"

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
void markAsRemoved(std::vector<DiffRow>& rows) {
    for (DiffRow& row : rows) {
        if (row.folded == 0) row.sign = '-';
        markAsRemoved(row.hidden);
    }
}

}  // namespace

ValueLines::ValueLines(QObject* parent) : QAbstractListModel(parent) {}

int ValueLines::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_shown.lines.size());
}

QVariant ValueLines::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const DiffRow& line = m_shown.lines[static_cast<std::size_t>(index.row())];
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
        case FoldedChangesRole:
            return line.foldedChanges;
        case OldNumberRole:
            return line.oldNumber;
        case NewNumberRole:
            return line.newNumber;
        case MarkFromRole:
            return line.markFrom;
        case MarkToRole:
            return line.markTo;
        case NameEndRole:
            return line.nameEnd;
        default:
            return {};
    }
}

QHash<int, QByteArray> ValueLines::roleNames() const {
    return {{TextRole, "line"},
            {SignRole, "sign"},
            {FoldedRole, "folded"},
            {WrappedRole, "wrapped"},
            {FoldedChangesRole, "foldedChanges"},
            {OldNumberRole, "oldNumber"},
            {NewNumberRole, "newNumber"},
            {MarkFromRole, "markFrom"},
            {MarkToRole, "markTo"},
            {NameEndRole, "nameEnd"}};
}

void ValueLines::setSource(KeySource* source) {
    if (source == m_source) return;
    if (m_source) m_source->disconnect(this);
    m_source = source;
    if (source) {
        connect(source, &KeySource::replaced, this, [this] { m_values.reset(); });
        connect(source, &KeySource::memberChanged, this, [this] {
            m_values.reset();
            ask();
        });
        connect(source, &KeySource::changed, this, [this] {
            if (m_outdated && !m_asking) ask();  // no node was reachable for the last read
        });
    }
    ask();
}

void ValueLines::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    emit queryChanged();
    if (m_outdated) ask();  // otherwise the scroll position and the expanded folds are kept
}

void ValueLines::setKey(const QByteArray& key) {
    if (key == m_key) return;
    m_key = key;
    m_form = Automatic;
    m_revealed = false;
    ask();
}

void ValueLines::setA(double revision) {
    if (std::exchange(m_a, static_cast<std::int64_t>(revision)) != static_cast<std::int64_t>(revision)) ask();
}

void ValueLines::setB(double revision) {
    if (std::exchange(m_b, static_cast<std::int64_t>(revision)) != static_cast<std::int64_t>(revision)) ask();
}

void ValueLines::showPair(const ValuePair& pair) {
    setKey(pair.key);
    m_a = pair.before && pair.after ? 1 : 0;
    m_b = pair.before || pair.after ? 2 : 0;
    const std::string before = pair.before.value_or(""), after = pair.after.value_or(before);
    m_values = std::make_shared<Values>(Values{m_key, m_a, m_b, before, after, after.size(), !pair.after});
    ask();
}

void ValueLines::setOldest(double revision) {
    const std::int64_t before = std::exchange(m_oldest, static_cast<std::int64_t>(revision));
    if (before < m_oldest && ((m_a != 0 && m_a < m_oldest) || m_b < m_oldest)) ask();
}

void ValueLines::setForm(Form form) {
    if (std::exchange(m_form, form) != form) ask();
}

void ValueLines::setRevealed(bool revealed) {
    if (std::exchange(m_revealed, revealed) != revealed) ask();
}

void ValueLines::setColumns(int columns) {
    if (columns > 0 && std::exchange(m_columns, columns) != columns) ask();
}

// Several properties change at a time, and one question is asked.
void ValueLines::ask() {
    m_read.cancel();
    m_outdated = true;
    emit queryChanged();
    emit valueChanged();
    if (std::exchange(m_waiting, true)) return;
    QMetaObject::invokeMethod(
        this, [this] { read(); }, Qt::QueuedConnection);
}

base::Status ValueLines::readValues(const keys::KeyReader& reader, std::int64_t oldest, Values& values) {
    for (const auto& [revision, into] : {std::pair(values.a, &values.before), std::pair(values.b, &values.after)}) {
        if (revision == 0) continue;
        auto stored = reader.value(values.key.toStdString(), revision, oldest);
        if (!stored) return stored.error();
        *into = std::move(stored->bytes);
        values.size = stored->size;
    }
    return {};
}

void ValueLines::read() {
    m_waiting = false;
    if (m_asking || !m_active || !m_source) return;  // finish() starts the next read, so large values do not pile up
    if (m_key.isEmpty() || m_b == 0) {
        finish({}, m_read.ticket());
        return;
    }
    // Values of a revision never change: they are read once.
    const bool known = m_values && m_values->key == m_key && m_values->a == m_a && m_values->b == m_b;
    m_asking = m_source->run<Answer>(
        this,
        [key = m_key, a = m_a, b = m_b, oldest = m_oldest, form = m_form, columns = m_columns, revealed = m_revealed,
         values = known ? m_values : nullptr](const keys::KeyReader& reader) {
            Answer answer;
            answer.values = values;
            if (!values) {
                auto read = std::make_shared<Values>();
                read->key = key;
                read->a = a;
                read->b = b;
                answer.status = readValues(reader, oldest, *read);
                if (!answer.status) return answer;
                answer.values = read;
            }
            answer.shown =
                show(a == 0 ? nullptr : &answer.values->before, answer.values->after, form, columns, revealed);
            if (answer.values->deleted) markAsRemoved(answer.shown.lines);
            return answer;
        },
        [this, ticket = m_read.ticket()](Answer answer) { finish(std::move(answer), ticket); });
    emit stateChanged();
}

void ValueLines::finish(Answer answer, const LatestTask::Ticket& ticket) {
    m_asking = false;
    if (ticket.expired()) return read();
    m_outdated = !answer.status;
    m_error = answer.status ? QString() : say(answer.status.error());
    beginResetModel();
    m_values = std::move(answer.values);
    m_shown = std::move(answer.shown);
    endResetModel();
    std::vector<PathRow> paths;
    paths.reserve(m_shown.paths.size());
    for (const PathChange& change : m_shown.paths)
        paths.push_back({QString(QLatin1Char(change.sign)).trimmed(),
                         QString::fromStdString(change.path.empty() ? "/" : change.path),
                         QString::fromStdString(change.before), QString::fromStdString(change.after)});
    m_paths.show(std::move(paths));
    emit stateChanged();
    emit valueChanged();
}

// While another key is being read, the value of the one before is still there.
bool ValueLines::editable() const {
    return m_values && m_values->key == m_key && m_values->b == m_b && m_values->after.size() <= kValueMax;
}

QByteArray ValueLines::value() const { return editable() ? QByteArray::fromStdString(m_values->after) : QByteArray(); }

}  // namespace raftarium::gui
