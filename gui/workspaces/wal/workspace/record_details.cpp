// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/workspace/record_details.h"

#include "cluster/common/base/coding.h"
#include "cluster/inspect/listing/wal_bits.h"
#include "cluster/inspect/listing/wal_field_help.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/models/text/say.h"

namespace raftarium::gui {

void RecordDetails::setTree(RecordTree* tree) {
    if (tree == m_tree) return;
    if (m_tree) m_tree->disconnect(this);
    m_tree = tree;
    if (tree) {
        connect(tree, &RecordTree::selectionChanged, this, [this] {
            m_pointed = -1;  // the keyboard takes over until the pointer moves again
            refresh();
        });
        connect(tree, &RecordTree::recordChanged, this, [this] { m_content = m_tree->text(RecordTree::Summary); });
        connect(tree, &RecordTree::hoveredChanged, this, [this] { m_envelopes.show(describeEnvelopes()); });
    }
    connect(Theme::instance(), &Theme::changed, this, &RecordDetails::refresh, Qt::UniqueConnection);
    refresh();
}

void RecordDetails::setList(RecordList* list) {
    if (list == m_list) return;
    if (m_list) m_list->disconnect(this);
    m_list = list;
    if (list) connect(list, &RecordList::changed, this, &RecordDetails::refresh);
    refresh();
}

void RecordDetails::setPointed(int byte) {
    if (byte == m_pointed) return;
    m_pointed = byte;
    if (m_tree)
        m_tree->setHovered(
            byte >= 0 && byte < m_tree->size() ? m_tree->decoded().tree.owners[static_cast<std::size_t>(byte)] : -1);
    refresh();
}

void RecordDetails::refresh() {
    for (QString* text :
         {&m_position, &m_path, &m_field, &m_range, &m_byteText, &m_explanation, &m_formula, &m_helpTitle, &m_help})
        text->clear();
    const bool any =
        m_tree && m_list && m_tree->log() && m_tree->number() >= 0 && m_tree->number() < m_tree->log()->total();
    m_valid = !any || m_tree->decoded().record.crcOk;
    m_envelopes.show(describeEnvelopes());
    if (any) describeSelection();
    if (any) explain();
    m_bits.show(any ? describeByte() : std::vector<WalBitGroup>());
    m_chain.show(any ? describeChain() : std::vector<WalChainLink>());
    emit changed();
}

void RecordDetails::describeSelection() {
    const inspect::WalRecordInfo& record = m_tree->decoded().record;
    m_position = tr("%Ln bytes at 0x%1", nullptr, m_tree->size()).arg(walOffsetText(record.offset));
    if (record.kind == inspect::WalRecordKind::entry)
        m_position = tr("entry %1").arg(record.index) + QStringLiteral(" · ") + m_position;
    if (m_tree->selected() < 0) return;
    const inspect::WalNode* node = &m_tree->node(m_tree->selected());
    const inspect::ByteSpan span = m_tree->selectedBytes();
    m_field = QString::fromStdString(node->name);
    m_range = QStringLiteral("%1–%2 · %3")
                  .arg(walOffsetText(record.offset + span.offset), walOffsetText(record.offset + span.end() - 1),
                       node->lengthBytes > 0
                           ? tr("tag, length and %Ln bytes", nullptr, static_cast<int>(node->payload().length))
                           : tr("%Ln bytes", nullptr, static_cast<int>(span.length)));
    while (!node->heading && node->parent >= 0) {
        node = &m_tree->node(node->parent);
        m_path.prepend(QString::fromStdString(node->name + " › "));
    }
}

void RecordDetails::explain() {
    const inspect::WalTree& tree = m_tree->decoded().tree;
    int node = m_tree->selected();
    if (node < 0 && m_tree->decoded().record.kind == inspect::WalRecordKind::crc)
        node = tree.owners[m_tree->decoded().record.typeField.offset];
    if (node < 0 && !m_envelopes.rows().empty()) node = m_envelopes.rows().back().node;
    if (node < 0) return;
    // The request says more than the wrapper around it.
    if (m_tree->selected() < 0 && m_tree->node(node).layer == inspect::WalLayer::request)
        for (int child = node + 1; child < m_tree->node(node).end; ++child)
            if (m_tree->node(child).heading) node = child;
    m_helpTitle = QString::fromStdString(m_tree->node(node).name);
    m_help = say(inspect::explainField(tree, node));
}

QString RecordDetails::purposeOf(const inspect::WalNode& node) const {
    using inspect::WalLayer, inspect::WalRecordKind;
    const inspect::WalRecordInfo& record = m_tree->decoded().record;
    if (node.layer == WalLayer::frame) return tr("how long the record is");
    if (node.layer == WalLayer::record) return tr("a checksum, chained to the record before");
    if (node.layer == WalLayer::request) {
        if (node.payload().length == 0) return tr("empty, because there is no request");
        return node.name.starts_with("ConfChange") ? tr("a change of the membership") : tr("what etcd is asked to do");
    }
    if (record.kind == WalRecordKind::state) return tr("what Raft must remember after a restart");
    if (record.kind == WalRecordKind::snapshot) return tr("how far a snapshot covers the log");
    if (record.kind == WalRecordKind::metadata) return tr("whose WAL this is");
    return tr("its place in the Raft log: term %1, index %2").arg(record.term).arg(record.index);
}

std::vector<WalEnvelope> RecordDetails::describeEnvelopes() const {
    std::vector<WalEnvelope> envelopes;
    if (!m_tree) return envelopes;
    const int hovered = m_tree->hovered();
    const auto count = static_cast<int>(m_tree->decoded().tree.nodes.size());
    for (int index = 0; index < count; ++index) {
        const inspect::WalNode& node = m_tree->node(index);
        if (!node.heading || (!envelopes.empty() && node.layer <= m_tree->node(envelopes.back().node).layer)) continue;
        envelopes.push_back({index, QString::fromStdString(node.name), purposeOf(node), walLayerColor(node.layer),
                             hovered >= 0 && m_tree->node(hovered).layer == node.layer});
        if (node.layer == inspect::WalLayer::request) break;
    }
    return envelopes;
}

std::vector<WalBitGroup> RecordDetails::describeByte() {
    const DecodedRecord& decoded = m_tree->decoded();
    const int byte = m_pointed >= 0 && m_pointed < m_tree->size() ? m_pointed : m_tree->cursor();
    if (byte < 0) return {};
    const auto at = static_cast<std::uint32_t>(byte);
    const inspect::ByteExplanation explained = inspect::explainBits(decoded.record.raw, decoded.tree, at);
    const std::string hex = decoded.tree.hidden[at] ? "**" : base::hexBytes({&decoded.record.raw[at], 1});
    m_byteText = tr("0x%1 at 0x%2").arg(QString::fromStdString(hex), walOffsetText(decoded.record.offset + at));
    m_explanation = say(explained.text);
    std::vector<WalBitGroup> groups;
    for (const inspect::BitGroup& group : explained.groups)
        groups.push_back({QString::fromStdString(group.bits), say(group.title), say(group.detail), group.main});
    return groups;
}

std::vector<WalChainLink> RecordDetails::describeChain() {
    static constexpr const char* kKinds[] = {"?", "Metadata", "Entry", "HardState", "CRC", "Snapshot"};
    const auto hex = [](std::uint32_t crc) { return QString::fromStdString(base::hexDigits(crc, 8)); };
    const inspect::WalMarkList& marks = m_tree->log()->log().marks();
    const auto own = static_cast<std::size_t>(m_tree->number());
    std::vector<WalChainLink> links;
    for (std::size_t at = own > 0 ? own - 1 : 0; at <= own + 1 && at < marks.size(); ++at) {
        const inspect::WalMark mark = marks[at];
        QString text = mark.kind == inspect::WalRecordKind::entry
                           ? tr("entry %1").arg(mark.index)
                           : QString::fromLatin1(kKinds[static_cast<std::size_t>(mark.kind) % std::size(kKinds)]);
        if (!m_list->shown().contains(at)) text = tr("%1, hidden").arg(text);
        links.push_back(
            {static_cast<int>(at), hex(mark.crc), at == own ? tr("this record") : text, mark.crcOk, at == own});
    }
    const inspect::WalRecordInfo& record = m_tree->decoded().record;
    if (!record.crcOk)
        m_formula = tr("stored %1, computed %2").arg(hex(record.crcStored), hex(record.crcComputed));
    else if (record.kind == inspect::WalRecordKind::crc || own == 0)
        m_formula = tr("%1 seeds this segment").arg(hex(record.crcStored));
    else
        m_formula = QStringLiteral("%1 = crc32c(%2, data)").arg(hex(record.crcStored), hex(marks[own - 1].crc));
    return links;
}

}  // namespace raftarium::gui
