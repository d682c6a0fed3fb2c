// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The bytes of the chosen record, eight to a row since frames are aligned to eight, with what they mean beside them.
// One byte can be pointed at: its field is known then, and the meaning of its bits.
#pragma once

#include "cluster/inspect/wal_fields.h"
#include "gui/wal/wal_model.h"

#include <QAbstractListModel>
#include <QPointer>
#include <QVariant>
#include <QtQml/qqmlregistration.h>

#include <memory>
#include <vector>

namespace raftarium::gui {

class RecordBytes : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WalModel* log READ log WRITE setLog NOTIFY logChanged)
    Q_PROPERTY(bool any READ any NOTIFY recordChanged)           // a record is chosen, and was read
    Q_PROPERTY(double number READ number NOTIFY recordChanged)   // of the record
    Q_PROPERTY(QString offset READ offset NOTIFY recordChanged)  // decimal, as the texts of errors have it
    Q_PROPERTY(QString text READ text NOTIFY recordChanged)
    Q_PROPERTY(int size READ size NOTIFY recordChanged)
    // The chain: {before, own, after} as hex, {whole}: it holds here, {computed}: what the data has.
    Q_PROPERTY(QVariantMap crc READ crc NOTIFY recordChanged)
    Q_PROPERTY(int pointed READ pointed WRITE point NOTIFY pointedChanged)  // a byte of the record; -1: none
    Q_PROPERTY(int fieldBegin READ fieldBegin NOTIFY pointedChanged)        // bytes of its field
    Q_PROPERTY(int fieldEnd READ fieldEnd NOTIFY pointedChanged)
    Q_PROPERTY(QString bits READ bits NOTIFY pointedChanged)          // "0000 1000"
    Q_PROPERTY(QString bitsText READ bitsText NOTIFY pointedChanged)  // what they say

public:
    enum Roles {
        PlaceRole = Qt::UserRole + 1,  // of the row in the segment, hex
        RunsRole,                      // [{text, begin, part}]: bytes of one colour; part: inspect::WalPart
        MeaningsRole,                  // [{text, begin, part}]: of the fields that begin in this row, or go on in it
    };
    static constexpr int kRowBytes = 8;

    using QAbstractListModel::QAbstractListModel;
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    WalModel* log() const { return m_log; }
    void setLog(WalModel* log);
    bool any() const { return m_shown != nullptr; }
    double number() const { return m_shown ? static_cast<double>(m_shown->number) : -1; }
    QString offset() const { return m_shown ? QString::number(m_shown->record.offset) : QString(); }
    QString text() const;
    int size() const { return m_shown ? static_cast<int>(m_shown->record.raw.size()) : 0; }
    QVariantMap crc() const;
    int pointed() const { return m_pointed; }
    void point(int byte);
    int fieldBegin() const;
    int fieldEnd() const;
    QString bits() const;
    QString bitsText() const;
    Q_INVOKABLE QString bitsAt(int byte) const;  // "00001000"; empty if there is no such byte
    const inspect::WalRecordInfo* record() const { return m_shown ? &m_shown->record : nullptr; }

signals:
    void logChanged();
    void recordChanged();
    void pointedChanged();

private:
    struct Shown {
        qint64 number = -1;
        inspect::WalRecordInfo record;
        std::vector<inspect::WalField> fields;
    };
    void read();
    void show(std::unique_ptr<Shown> shown);
    const inspect::WalField* field() const;
    QString sayField(const base::Text& text) const;
    QVariantList runsOf(std::uint32_t begin, std::uint32_t end) const;
    QVariantList meaningsOf(std::uint32_t begin, std::uint32_t end) const;

    QPointer<WalModel> m_log;
    std::unique_ptr<Shown> m_shown;
    qint64 m_wanted = -1;
    int m_pointed = -1;
};

}  // namespace raftarium::gui
