// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordDetails provides what the workspace shows around the bytes of a record: the captions, the selected field's
// explanation, the envelopes, the bits of one byte and the record's links in the CRC chain.
#pragma once

#include "gui/workspaces/wal/workspace/record_list.h"
#include "gui/workspaces/wal/workspace/record_tree.h"

namespace raftarium::gui {

struct WalBitGroup {
    Q_GADGET
    QML_VALUE_TYPE(walBitGroup)
    Q_PROPERTY(QString bits MEMBER bits CONSTANT)
    Q_PROPERTY(QString title MEMBER title CONSTANT)
    Q_PROPERTY(QString detail MEMBER detail CONSTANT)
    Q_PROPERTY(bool main MEMBER main CONSTANT)

public:
    QString bits, title, detail;
    bool main = false;
    friend bool operator==(const WalBitGroup&, const WalBitGroup&) = default;
};

struct WalChainLink {
    Q_GADGET
    QML_VALUE_TYPE(walChainLink)
    Q_PROPERTY(int number MEMBER number CONSTANT)
    Q_PROPERTY(QString crc MEMBER crc CONSTANT)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(bool valid MEMBER valid CONSTANT)
    Q_PROPERTY(bool own MEMBER own CONSTANT)

public:
    int number = 0;
    QString crc, text;
    bool valid = true, own = false;
    friend bool operator==(const WalChainLink&, const WalChainLink&) = default;
};

struct WalEnvelope {
    Q_GADGET
    QML_VALUE_TYPE(walEnvelope)
    Q_PROPERTY(int node MEMBER node CONSTANT)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString purpose MEMBER purpose CONSTANT)
    Q_PROPERTY(QColor color MEMBER color CONSTANT)
    Q_PROPERTY(bool hovered MEMBER hovered CONSTANT)

public:
    int node = 0;
    QString name, purpose;
    QColor color;
    bool hovered = false;
    friend bool operator==(const WalEnvelope&, const WalEnvelope&) = default;
};

class RecordDetails : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::RecordTree* tree READ tree WRITE setTree NOTIFY changed)
    Q_PROPERTY(raftarium::gui::RecordList* list READ list WRITE setList NOTIFY changed)
    Q_PROPERTY(int pointed READ pointed WRITE setPointed NOTIFY changed)  // the byte under the pointer, or -1
    Q_PROPERTY(QString position MEMBER m_position NOTIFY changed)         // "entry 12 · 224 bytes at 0x06d0"
    Q_PROPERTY(QString path MEMBER m_path NOTIFY changed)                 // of the selected field, without its name
    Q_PROPERTY(QString field MEMBER m_field NOTIFY changed)
    Q_PROPERTY(QString range MEMBER m_range NOTIFY changed)
    Q_PROPERTY(QString byteText MEMBER m_byteText NOTIFY changed)  // "0x12 at 0x0735"
    Q_PROPERTY(QString explanation MEMBER m_explanation NOTIFY changed)
    // These explain the selected field, or else the innermost envelope.
    Q_PROPERTY(QString helpTitle MEMBER m_helpTitle NOTIFY changed)
    Q_PROPERTY(QString help MEMBER m_help NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Rows* envelopes READ envelopes CONSTANT)  // the outermost first
    Q_PROPERTY(QString content MEMBER m_content NOTIFY changed)          // of the innermost one: "put x = 2"
    Q_PROPERTY(raftarium::gui::Rows* bits READ bits CONSTANT)
    Q_PROPERTY(raftarium::gui::Rows* chain READ chain CONSTANT)
    Q_PROPERTY(bool valid MEMBER m_valid NOTIFY changed)
    Q_PROPERTY(QString formula MEMBER m_formula NOTIFY changed)

public:
    using QObject::QObject;

    RecordTree* tree() const { return m_tree; }
    void setTree(RecordTree* tree);
    RecordList* list() const { return m_list; }
    void setList(RecordList* list);
    int pointed() const { return m_pointed; }
    void setPointed(int byte);
    Rows* bits() { return &m_bits; }
    Rows* envelopes() { return &m_envelopes; }
    Rows* chain() { return &m_chain; }

signals:
    void changed();

private:
    void refresh();
    void describeSelection();
    void explain();
    std::vector<WalEnvelope> describeEnvelopes() const;
    QString purposeOf(const inspect::WalNode& node) const;
    std::vector<WalBitGroup> describeByte();
    std::vector<WalChainLink> describeChain();

    QPointer<RecordTree> m_tree;
    QPointer<RecordList> m_list;
    RowModel<WalBitGroup> m_bits{this};
    RowModel<WalChainLink> m_chain{this};
    RowModel<WalEnvelope> m_envelopes{this};
    QString m_helpTitle, m_help, m_content;
    QString m_position, m_path, m_field, m_range, m_byteText, m_explanation, m_formula;
    int m_pointed = -1;
    bool m_valid = true;
};

}  // namespace raftarium::gui
