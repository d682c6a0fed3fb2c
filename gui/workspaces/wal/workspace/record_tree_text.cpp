// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file turns the nodes of a RecordTree into rows, and into text for the clipboard.
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/inspect/listing/wal_filter.h"
#include "cluster/inspect/values/value_format.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/models/text/say.h"
#include "gui/workspaces/wal/workspace/record_tree.h"

namespace raftarium::gui {

QColor walLayerColor(inspect::WalLayer layer) {
    const Palette& palette = Theme::instance()->color();
    if (layer == inspect::WalLayer::record) return palette.vote;
    if (layer == inspect::WalLayer::entry) return palette.warning;
    return layer == inspect::WalLayer::request ? palette.text : palette.dim;
}

void RecordTree::refreshRows() {
    std::vector<WalFieldRow> rows;
    for (int row = m_window.first(); row < m_window.end(); ++row)
        rows.push_back(rowOf(m_visible[static_cast<std::size_t>(row)]));
    m_rows.show(std::move(rows));
}

WalFieldRow RecordTree::rowOf(int index) const {
    using Role = inspect::WalNode::Role;
    const inspect::WalNode& field = node(index);
    WalFieldRow row;
    row.node = index;
    row.depth = field.depth;
    row.name = QString::fromStdString(field.name);
    row.color = walLayerColor(field.layer);
    row.value = walSpans(field.value);
    row.bytes = static_cast<int>(field.span.length);
    row.heading = field.heading;
    row.branch = isBranch(index);
    row.open = isOpen(index);
    if (field.role == Role::none) return row;
    if (field.role == Role::crc) {
        row.value << (m_decoded->record.crcOk ? WalSpan{QStringLiteral(" ✓"), QStringLiteral("good")}
                                              : WalSpan{QStringLiteral(" ✗"), QStringLiteral("bad")});
        return row;
    }
    const inspect::TxnBranch taken = takenBranch();
    const bool known = taken != inspect::TxnBranch::none, succeeded = taken == inspect::TxnBranch::success;
    if (field.role == Role::compare) {
        // A replay tells only that at least one compare failed.
        const bool alone =
            field.ordinal == 0 && (field.end == node(field.parent).end || node(field.end).role != Role::compare);
        if (succeeded || (known && alone)) row.badge = succeeded ? QStringLiteral("true") : QStringLiteral("false");
    } else if (known && succeeded == (field.role == Role::success)) {
        row.badge = tr("taken");
    } else if (row.branch) {
        const QString request = QString::fromStdString(node(index + 1).name);
        row.value = {{known ? tr("%1, not taken").arg(request) : request, QStringLiteral("prose")}};
    }
    return row;
}

QString RecordTree::hexText(inspect::ByteSpan span) const {
    std::string hex = base::hexBytes(std::string_view(m_decoded->record.raw).substr(span.offset, span.length));
    for (std::size_t at = 0; at < span.length; ++at)
        if (m_decoded->tree.hidden[span.offset + at]) hex.replace(2 * at, 2, "**");
    return QString::fromStdString(hex);
}

QString RecordTree::valueText(int index) const {
    const inspect::WalNode& field = node(index);
    if (!field.fullValue.empty()) return QString::fromStdString(field.fullValue);
    const inspect::ByteSpan span = field.payload();
    const auto hidden = m_decoded->tree.hidden.begin() + span.offset;
    if (isBranch(index) || std::find(hidden, hidden + span.length, true) != hidden + span.length)
        return say(field.value);
    return QString::fromStdString(
        base::byteText(std::string_view(m_decoded->record.raw).substr(span.offset, span.length)));
}

QString RecordTree::fieldsText(int first, int end) const {
    QString text;
    for (int index = first; index < end; ++index) {
        const QString value = valueText(index);
        text += QString(2 * qsizetype{node(index).depth - node(first).depth}, u' ') +
                QString::fromStdString(node(index).name) +
                (value.isEmpty() ? QStringLiteral(":") : QStringLiteral(": ") + value) + u'\n';
    }
    return text;
}

// Returns the value that contains the selection, or else all values of the record. Hidden secrets stay hidden.
QString RecordTree::valueYaml() const {
    QStringList documents;
    for (int index = 0; index < std::ssize(m_decoded->tree.nodes); ++index) {
        if (node(index).schemaName != "PutRequest.value") continue;
        const inspect::ByteSpan span = node(index).payload();
        std::string yaml;
        for (const inspect::YamlLine& line :
             yamlLines(inspect::decodeValue(std::string_view(m_decoded->record.raw).substr(span.offset, span.length))))
            yaml +=
                (line.secret && !m_decoded->revealed ? line.text.substr(0, line.valueColumn) + "\"***\"" : line.text) +
                '\n';
        if (m_selected >= index && m_selected < node(index).end) return QString::fromStdString(yaml);
        if (!yaml.empty()) documents << QString::fromStdString(yaml);
    }
    return documents.join(QStringLiteral("---\n"));
}

QString RecordTree::filterCondition() const {
    if (m_selected < 0) return {};
    return QString::fromStdString(
        inspect::WalFilter::conditionFor(m_decoded->record, m_decoded->tree, m_selected).value_or(""));
}

QString RecordTree::text(CopyFormat format) const {
    if (number() < 0 || !log()) return {};
    const inspect::WalRecordInfo& record = m_decoded->record;
    if (format == Summary)
        return say(inspect::summarizeRecord(record.kind, record.dataBytes(), log()->log().names()).line());
    if (format == ValueYaml) return valueYaml();
    if (format == RecordHex) return hexText({0, static_cast<std::uint32_t>(size())});
    if (format == RecordFields) return fieldsText(0, static_cast<int>(m_decoded->tree.nodes.size()));
    if (m_selected < 0) return {};
    if (format == FieldHex) return hexText(selectedBytes());
    return isBranch(m_selected) ? fieldsText(m_selected, node(m_selected).end) : valueText(m_selected);
}

}  // namespace raftarium::gui
