// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/wal/record_search.h"

#include "cluster/inspect/local_files.h"
#include "gui/models/on_pool.h"
#include "gui/models/text/say.h"

#include <QRegularExpression>

#include <algorithm>

namespace raftarium::gui {

namespace {

// Passwords are hidden, so they must not match either.
bool holds(const inspect::WalRecordInfo& record, const QString& text, const inspect::MemberNames& names) {
    const inspect::WalSummary summary = inspect::summarizeRecord(record.kind, record.dataBytes(), names);
    const base::Text line = summary.line();
    if (QString::fromStdString(line.english()).contains(text, Qt::CaseInsensitive) ||
        say(line).contains(text, Qt::CaseInsensitive))
        return true;
    return summary.type != inspect::WalType::auth && record.dataBytes().find(text.toStdString()) != std::string::npos;
}

}  // namespace

void RecordSearch::setLog(WalModel* log) {
    if (log == m_log) return;
    if (m_log) m_log->disconnect(this);
    m_log = log;
    // Cancel a running search when the log is replaced or reloaded.
    if (m_log) connect(m_log, &WalModel::modelReset, this, &RecordSearch::cancel);
    emit logChanged();
}

double RecordSearch::share() const {
    const double all = m_log ? m_log->total() : 0;
    return all > 0 ? std::min(1.0, static_cast<double>(m_searched) / all) : 0;
}

void RecordSearch::cancel() {
    if (m_searching) end({});
}

void RecordSearch::end(const QString& note) {
    ++m_question;
    m_searching = false;
    m_note = note;
    emit changed();
}

void RecordSearch::find(const QString& typed, bool back) {
    static const QRegularExpression kNumber(QStringLiteral("^\\s*[0-9][0-9\\s,.'’]*$"));
    end({});
    if (!m_log || m_log->total() == 0 || typed.trimmed().isEmpty()) return;
    if (kNumber.match(typed).hasMatch()) {
        static const QRegularExpression kBetween(QStringLiteral("[^0-9]"));
        return goToIndex(QString(typed).remove(kBetween).toULongLong());
    }
    m_text = typed;
    m_back = back;
    m_searched = 0;
    const auto all = static_cast<std::size_t>(m_log->total());
    const bool chosen = m_log->chosen() >= 0;
    const auto at = static_cast<std::size_t>(std::max(0.0, m_log->chosen()));
    m_from = back ? (chosen ? at + all - 1 : all - 1) % all : (chosen ? at + 1 : 0) % all;
    m_searching = true;
    searchOn();
}

void RecordSearch::goToIndex(std::uint64_t index) {
    const qint64 record = m_log->log().recordOfEntry(index, 0);
    if (record >= 0) {
        m_log->choose(static_cast<double>(record));
        emit found(static_cast<double>(record));
        return;
    }
    end(m_log->missingEntryText(index));
}

void RecordSearch::searchOn() {
    const auto& marks = m_log->log().marks();
    const std::size_t all = marks.size();
    if (m_searched >= all) return end(tr("No record contains “%1”.").arg(m_text));
    // A batch stops at the end of the log, and the next batch wraps around.
    const std::size_t room = std::min(kRecordsAtOnce, all - m_searched);
    const std::size_t first = m_back ? m_from + 1 - std::min(m_from + 1, room) : m_from;
    const std::size_t count = m_back ? m_from + 1 - first : std::min(room, all - m_from);
    emit changed();
    onPool(
        this,
        [directory = m_log->log().directory(), text = m_text, back = m_back, count, names = m_log->log().names(),
         from = marks.positionAt(first)]() -> qint64 {
            const auto read = inspect::readWalRecords(inspect::localFiles(), directory, from, count);
            if (!read) return -1;
            const auto fits = [&](const inspect::WalRecordInfo& record) { return holds(record, text, names); };
            const auto& records = read->records;
            if (back) {
                const auto hit = std::find_if(records.rbegin(), records.rend(), fits);
                return hit == records.rend() ? -1 : records.rend() - hit - 1;
            }
            const auto hit = std::find_if(records.begin(), records.end(), fits);
            return hit == records.end() ? -1 : hit - records.begin();
        },
        [this, first, count, all, question = m_question](qint64 hit) {
            if (question != m_question || !m_log) return;
            if (hit >= 0) {
                const auto record = static_cast<double>(static_cast<qint64>(first) + hit);
                end({});
                m_log->choose(record);
                emit found(record);
                return;
            }
            m_searched += count;
            m_from = m_back ? (first + all - 1) % all : (first + count) % all;
            searchOn();
        });
}

}  // namespace raftarium::gui
