// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordBytes reads and decodes the selected record for the workspace and the compact panel, so both hide the same
// secrets. Its rows are those of the panel: eight bytes each, because frames are aligned to eight, with their meaning.
#pragma once

#include "cluster/inspect/listing/wal_tree.h"
#include "gui/session/models/latest_task.h"
#include "gui/workspaces/wal/wal_model.h"

#include <QAbstractListModel>
#include <QPointer>
#include <QVariant>
#include <QtQml/qqmlregistration.h>

#include <memory>
#include <vector>

namespace raftarium::gui {

struct DecodedRecord {
    qint64 number = -1;
    bool revealed = false;
    inspect::WalRecordInfo record;
    inspect::WalTree tree;
};

class RecordBytes : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WalModel* log READ log WRITE setLog NOTIFY logChanged)
    Q_PROPERTY(bool any READ any NOTIFY recordChanged)           // a record is chosen, and was read
    Q_PROPERTY(double number READ number NOTIFY recordChanged)   // of the record
    Q_PROPERTY(QString offset READ offset NOTIFY recordChanged)  // "0x06d0"
    Q_PROPERTY(QString text READ text NOTIFY recordChanged)
    Q_PROPERTY(int size READ size NOTIFY recordChanged)
    Q_PROPERTY(bool hasSecrets READ hasSecrets NOTIFY recordChanged)
    Q_PROPERTY(bool revealed READ revealed WRITE setRevealed NOTIFY recordChanged)  // lasts until the next record
    Q_PROPERTY(int pointed READ pointed WRITE point NOTIFY pointedChanged)          // a byte of the record; -1: none
    Q_PROPERTY(int fieldBegin READ fieldBegin NOTIFY pointedChanged)                // bytes of its field
    Q_PROPERTY(int fieldEnd READ fieldEnd NOTIFY pointedChanged)
    Q_PROPERTY(QString bits READ bits NOTIFY pointedChanged)          // "0000 1000"
    Q_PROPERTY(QString bitsText READ bitsText NOTIFY pointedChanged)  // what they say

public:
    static constexpr int kRowRole = Qt::UserRole;  // a WalByteRow
    static constexpr int kRowBytes = 8;

    using QAbstractListModel::QAbstractListModel;
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    WalModel* log() const { return m_log; }
    void setLog(WalModel* log);
    bool any() const { return m_shown != nullptr; }
    double number() const { return m_shown ? static_cast<double>(m_shown->number) : -1; }
    QString offset() const { return m_shown ? walOffsetWithPrefix(m_shown->record.offset) : QString(); }
    QString text() const;
    int size() const { return m_shown ? static_cast<int>(m_shown->record.raw.size()) : 0; }
    bool hasSecrets() const { return m_shown && m_shown->tree.hasSecrets; }
    bool revealed() const { return m_shown && m_shown->revealed; }
    void setRevealed(bool revealed);
    int pointed() const { return m_pointed; }
    void point(int byte);
    int fieldBegin() const;
    int fieldEnd() const;
    QString bits() const;
    QString bitsText() const;
    Q_INVOKABLE QString bitsAt(int byte) const;  // "00001000"; empty if the byte is hidden or missing
    std::shared_ptr<const DecodedRecord> decoded() const { return m_shown; }  // null if there is no record
    const inspect::WalRecordInfo* record() const { return m_shown ? &m_shown->record : nullptr; }

signals:
    void logChanged();
    void recordChanged();
    void pointedChanged();

private:
    void followSelection();
    void read(bool revealed);
    void show(std::shared_ptr<const DecodedRecord> shown);
    bool isHidden(std::uint32_t byte) const { return m_shown->tree.hidden[byte]; }
    std::string shownBytes(std::uint32_t begin, std::uint32_t end) const;
    const inspect::WalNode* field() const;
    QList<WalByteLabel> runsOf(std::uint32_t begin, std::uint32_t end) const;
    QList<WalByteLabel> meaningsOf(std::uint32_t begin, std::uint32_t end) const;

    QPointer<WalModel> m_log;
    std::shared_ptr<const DecodedRecord> m_shown;
    qint64 m_wanted = -1;
    int m_pointed = -1;
    LatestTask m_read;
};

}  // namespace raftarium::gui
