// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordTree holds the field tree of the selected record, and the one selection that the tree and the bytes share.
// Open branches and the selected field are remembered by path, so they carry over to the next record.
#pragma once

#include "cluster/inspect/listing/wal_tree.h"
#include "gui/session/models/row_model.h"
#include "gui/workspaces/wal/record_bytes.h"
#include "gui/workspaces/wal/workspace/row_window.h"
#include "gui/workspaces/wal/workspace/wal_span.h"

#include <QColor>
#include <QPointer>

#include <map>
#include <memory>

namespace raftarium::gui {

struct WalFieldRow {
    Q_GADGET
    QML_VALUE_TYPE(walFieldRow)
    Q_PROPERTY(int node MEMBER node CONSTANT)
    Q_PROPERTY(int depth MEMBER depth CONSTANT)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QColor color MEMBER color CONSTANT)
    Q_PROPERTY(QList<raftarium::gui::WalSpan> value MEMBER value CONSTANT)
    Q_PROPERTY(QString badge MEMBER badge CONSTANT)
    Q_PROPERTY(int bytes MEMBER bytes CONSTANT)
    Q_PROPERTY(bool heading MEMBER heading CONSTANT)
    Q_PROPERTY(bool branch MEMBER branch CONSTANT)
    Q_PROPERTY(bool open MEMBER open CONSTANT)

public:
    int node = 0, depth = 0, bytes = 0;
    QString name, badge;
    QColor color;
    QList<WalSpan> value;
    bool heading = false, branch = false, open = false;
    friend bool operator==(const WalFieldRow&, const WalFieldRow&) = default;
};

QColor walLayerColor(inspect::WalLayer layer);

class RecordTree : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::RecordBytes* bytes READ bytes WRITE setBytes NOTIFY bytesChanged)
    Q_PROPERTY(raftarium::gui::RowWindow* window READ window CONSTANT)
    Q_PROPERTY(raftarium::gui::Rows* rows READ rows CONSTANT)       // those inside the window
    Q_PROPERTY(int number READ number NOTIFY recordChanged)         // of the record; -1 if there is none
    Q_PROPERTY(int selected READ selected NOTIFY selectionChanged)  // a node, or -1
    Q_PROPERTY(int cursor READ cursor NOTIFY selectionChanged)      // a byte, or -1
    // The node under the pointer, in the tree, the bytes or the envelopes; -1 if there is none.
    Q_PROPERTY(int hovered READ hovered WRITE setHovered NOTIFY hoveredChanged)
    Q_PROPERTY(int hoveredRow READ hoveredRow NOTIFY hoveredChanged)  // that node, or the closed branch that hides it

public:
    enum CopyFormat { Summary, FieldValue, FieldHex, RecordHex, RecordFields, ValueYaml };
    Q_ENUM(CopyFormat)

    explicit RecordTree(QObject* parent = nullptr);

    RecordBytes* bytes() const { return m_bytes; }
    void setBytes(RecordBytes* bytes);
    WalModel* log() const { return m_bytes ? m_bytes->log() : nullptr; }
    RowWindow* window() { return &m_window; }
    Rows* rows() { return &m_rows; }
    const DecodedRecord& decoded() const { return *m_decoded; }
    const inspect::WalNode& node(int index) const { return m_decoded->tree.nodes[static_cast<std::size_t>(index)]; }
    int number() const { return static_cast<int>(m_decoded->number); }
    int size() const { return static_cast<int>(m_decoded->record.raw.size()); }
    int selected() const { return m_selected; }
    int cursor() const { return m_cursor; }
    int hovered() const { return m_hovered; }
    void setHovered(int index);
    int hoveredRow() const;
    inspect::ByteSpan bytesOf(int index) const;  // of the enclosing value for a field that has no bytes of its own
    inspect::ByteSpan selectedBytes() const { return bytesOf(m_selected); }

    Q_INVOKABLE void select(int index);
    Q_INVOKABLE void selectByte(int byte);  // opens the tree at the byte's innermost field
    Q_INVOKABLE void step(int rows);
    Q_INVOKABLE void toggle(int index);
    Q_INVOKABLE void collapse();  // closes the selected branch, or else moves to its parent
    Q_INVOKABLE void expand();    // opens the selected branch, or else moves to its first child
    Q_INVOKABLE QString text(raftarium::gui::RecordTree::CopyFormat format) const;
    Q_INVOKABLE QString filterCondition() const;  // for the selected field; empty if there is none

signals:
    void bytesChanged();
    void recordChanged();
    void selectionChanged();
    void hoveredChanged();

private:
    void showRecord();
    void revealRequest();
    std::string pathOf(int index) const;
    bool isBranch(int index) const { return node(index).end > index + 1; }
    bool isOpen(int index) const;
    inspect::TxnBranch takenBranch() const;
    void setSelection(int index, int cursor);
    void listVisible();
    void refreshRows();
    WalFieldRow rowOf(int index) const;
    QString valueText(int index) const;
    QString valueYaml() const;
    QString fieldsText(int first, int end) const;
    QString hexText(inspect::ByteSpan span) const;

    QPointer<RecordBytes> m_bytes;
    RowWindow m_window{this};
    RowModel<WalFieldRow> m_rows{this};
    std::shared_ptr<const DecodedRecord> m_decoded = std::make_shared<DecodedRecord>();  // never null
    std::vector<int> m_visible;                                                          // ascending
    std::map<std::string, bool> m_open;
    std::string m_selectedPath;
    int m_selected = -1, m_cursor = -1, m_hovered = -1;
};

}  // namespace raftarium::gui
