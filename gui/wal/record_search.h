// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordSearch finds a WAL entry by index, or the next record whose summary or bytes contain the query. It reads
// records in batches on a pool thread, starting at the selected record and wrapping around.
#pragma once

#include "gui/wal/wal_model.h"

#include <QObject>
#include <QPointer>
#include <QString>

#include <cstdint>
#include <optional>
#include <string>

namespace raftarium::gui {

class RecordSearch : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WalModel* log READ log WRITE setLog NOTIFY logChanged)
    Q_PROPERTY(bool searching READ searching NOTIFY changed)
    Q_PROPERTY(double share READ share NOTIFY changed)  // the fraction searched, 0 to 1
    Q_PROPERTY(QString note READ note NOTIFY changed)   // a status such as "no match"

public:
    static constexpr std::size_t kRecordsAtOnce = 2000;

    using QObject::QObject;

    WalModel* log() const { return m_log; }
    void setLog(WalModel* log);
    bool searching() const { return m_searching; }
    double share() const;
    const QString& note() const { return m_note; }

    // A number such as "1,024" is an entry index. Other text is searched for after the selected record, or before it if
    // `back` is true.
    Q_INVOKABLE void find(const QString& typed, bool back = false);
    Q_INVOKABLE void cancel();

signals:
    void logChanged();
    void changed();
    void found(double record);  // the record is now selected

private:
    void goToIndex(std::uint64_t index);
    void searchOn();
    void end(const QString& note);

    QPointer<WalModel> m_log;
    QString m_text, m_note;
    bool m_searching = false, m_back = false;
    std::size_t m_from = 0;      // the next record to search
    std::size_t m_searched = 0;  // so many were
    int m_question = 0;
};

}  // namespace raftarium::gui
