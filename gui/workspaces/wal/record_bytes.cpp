// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/record_bytes.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/inspect/listing/wal_bits.h"
#include "cluster/inspect/wal/local_files.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

// byteText() escapes spaces at the ends of a string, but these bytes come from its middle.
QString middleText(const std::string& bytes) {
    return QString::fromStdString(base::byteText("|" + bytes + "|")).chopped(1).mid(1);
}
// Returns a WalByteLabel::part.
int framePartAt(const inspect::WalRecordInfo& record, std::uint32_t byte) {
    if (byte >= record.raw.size() - record.padding) return 4;
    return byte < record.lengthWord.end()  ? 0
           : byte < record.typeField.end() ? 1
           : byte < record.crcField.end()  ? 2
                                           : 3;
}

// The fields around the data are named as in the legend. Those inside keep their protobuf names.
QString fieldName(const inspect::WalRecordInfo& record, const inspect::WalNode& node) {
    const std::uint32_t first = node.span.offset;
    if (first == 0) return RecordBytes::tr("length");
    if (node.layer == inspect::WalLayer::frame || node.layer == inspect::WalLayer::padding)
        return RecordBytes::tr("padding");
    return first == record.typeField.offset ? RecordBytes::tr("type") : QString::fromStdString(node.name);
}

}  // namespace

int RecordBytes::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : (size() + kRowBytes - 1) / kRowBytes;
}

QHash<int, QByteArray> RecordBytes::roleNames() const { return {{kRowRole, "row"}}; }

QVariant RecordBytes::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid) || role != kRowRole) return {};
    const auto begin = static_cast<std::uint32_t>(index.row() * kRowBytes);
    const auto end = std::min<std::uint32_t>(begin + kRowBytes, static_cast<std::uint32_t>(size()));
    return QVariant::fromValue(
        WalByteRow{walOffsetText(m_shown->record.offset + begin), runsOf(begin, end), meaningsOf(begin, end)});
}

std::string RecordBytes::shownBytes(std::uint32_t begin, std::uint32_t end) const {
    std::string bytes;
    for (std::uint32_t at = begin; at < end; ++at) bytes += isHidden(at) ? '*' : m_shown->record.raw[at];
    return bytes;
}

QList<WalByteLabel> RecordBytes::runsOf(std::uint32_t begin, std::uint32_t end) const {
    QList<WalByteLabel> runs;
    for (std::uint32_t at = begin; at < end;) {
        const int part = framePartAt(m_shown->record, at);
        QString text;
        const std::uint32_t first = at;
        for (; at < end && framePartAt(m_shown->record, at) == part; ++at) {
            if (at > first) text += QLatin1Char(' ');
            text +=
                isHidden(at) ? QStringLiteral("**") : QString::fromStdString(base::hexBytes(shownBytes(at, at + 1)));
        }
        runs << WalByteLabel{text, static_cast<int>(first), part};
    }
    return runs;
}

// A long string spans several rows, each of which shows its own characters.
QList<WalByteLabel> RecordBytes::meaningsOf(std::uint32_t begin, std::uint32_t end) const {
    QList<WalByteLabel> meanings;
    const inspect::WalTree& tree = m_shown->tree;
    for (std::uint32_t at = begin; at < end; ++at) {
        if (at > begin && tree.owners[at] == tree.owners[at - 1]) continue;
        const inspect::WalNode& node = tree.nodes[static_cast<std::size_t>(tree.owners[at])];
        const std::uint32_t from = std::max(at, node.payload().offset), to = std::min(end, node.span.end());
        QString text;
        if (node.span.offset == at) {
            text = (fieldName(m_shown->record, node) + u' ' + say(node.value)).trimmed();
        } else if (node.lengthBytes > 0 && from < to && tree.owners[from] == tree.owners[at]) {
            text = QStringLiteral("…") + middleText(shownBytes(from, to));
        }
        if (!text.isEmpty())
            meanings << WalByteLabel{text, static_cast<int>(node.span.offset), framePartAt(m_shown->record, at)};
    }
    return meanings;
}

void RecordBytes::setLog(WalModel* log) {
    if (log == m_log) return;
    if (m_log) m_log->disconnect(this);
    m_log = log;
    if (log) connect(log, &WalModel::chosenChanged, this, &RecordBytes::followSelection);
    emit logChanged();
    followSelection();
}

void RecordBytes::followSelection() {
    const auto wanted = m_log ? static_cast<qint64>(m_log->chosen()) : -1;
    if (std::exchange(m_wanted, wanted) != wanted) read(false);
}

void RecordBytes::setRevealed(bool revealed) {
    if (m_shown && m_shown->number == m_wanted) read(revealed);
}

void RecordBytes::read(bool revealed) {
    m_read.cancel();
    if (m_wanted < 0 || !m_log) return show(nullptr);
    const WalLog& log = m_log->log();
    m_read.run(
        this,
        [number = m_wanted, revealed, directory = log.directory(), names = log.names(),
         from = log.marks().positionAt(static_cast<std::size_t>(m_wanted))]() -> std::shared_ptr<const DecodedRecord> {
            auto read = inspect::readWalRecords(inspect::localFiles(), directory, from, 1);
            if (!read || read->records.empty()) return nullptr;
            inspect::WalTree tree = inspect::walTree(read->records.front(), names, revealed);
            return std::make_shared<const DecodedRecord>(
                DecodedRecord{number, revealed, std::move(read->records.front()), std::move(tree)});
        },
        [this](std::shared_ptr<const DecodedRecord> decoded) { show(std::move(decoded)); });
}

void RecordBytes::show(std::shared_ptr<const DecodedRecord> shown) {
    beginResetModel();
    m_shown = std::move(shown);
    m_pointed = -1;
    endResetModel();
    emit recordChanged();
    emit pointedChanged();
}

QString RecordBytes::text() const {
    if (!m_shown || !m_log) return {};
    return say(inspect::summarizeRecord(record()->kind, record()->dataBytes(), m_log->log().names()).line());
}

const inspect::WalNode* RecordBytes::field() const {
    if (!m_shown || m_pointed < 0) return nullptr;
    return &m_shown->tree.nodes[static_cast<std::size_t>(m_shown->tree.owners[static_cast<std::size_t>(m_pointed)])];
}

void RecordBytes::point(int byte) {
    const int there = byte >= 0 && byte < size() ? byte : -1;
    if (there == m_pointed) return;
    m_pointed = there;
    emit pointedChanged();
}

int RecordBytes::fieldBegin() const { return field() ? static_cast<int>(field()->span.offset) : -1; }
int RecordBytes::fieldEnd() const { return field() ? static_cast<int>(field()->span.end()) : -1; }

QString RecordBytes::bits() const {
    if (!field()) return {};
    if (isHidden(static_cast<std::uint32_t>(m_pointed))) return QStringLiteral("**** ****");
    return bitsAt(m_pointed).insert(4, u' ');
}

QString RecordBytes::bitsAt(int byte) const {
    if (byte < 0 || byte >= size() || isHidden(static_cast<std::uint32_t>(byte))) return {};
    const auto value = static_cast<std::uint8_t>(m_shown->record.raw[static_cast<std::size_t>(byte)]);
    return QStringLiteral("%1").arg(value, 8, 2, QLatin1Char('0'));
}

QString RecordBytes::bitsText() const {
    if (!field()) return {};
    const auto explained =
        inspect::explainBits(m_shown->record.raw, m_shown->tree, static_cast<std::uint32_t>(m_pointed));
    QStringList parts;
    for (const inspect::BitGroup& group : explained.groups)
        parts << (say(group.title) + u' ' + say(group.detail)).trimmed();
    return parts.isEmpty() ? say(explained.text) : parts.join(QStringLiteral(" · "));
}

}  // namespace raftarium::gui
