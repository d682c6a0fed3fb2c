// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/wal/record_bytes.h"

#include "cluster/base/byte_text.h"
#include "cluster/base/coding.h"
#include "cluster/inspect/local_files.h"
#include "cluster/inspect/wal_bits.h"
#include "gui/models/on_pool.h"
#include "gui/models/text/say.h"
#include "gui/widgets/with_names.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

using inspect::WalField;
using inspect::WalPart;

namespace {

// byteText() escapes spaces at the ends of a string, but these bytes come from its middle.
QString middleText(const std::string& bytes) {
    return QString::fromStdString(base::byteText("|" + bytes + "|")).chopped(1).mid(1);
}
QString crcHex(std::uint32_t crc) { return QString::fromStdString(base::hexDigits(crc, 8)); }

std::shared_ptr<const DecodedRecord> decodeWalRecord(DecodedRecord decoded, const inspect::MemberNames& names) {
    decoded.tree = inspect::walTree(decoded.record, names, decoded.revealed);
    inspect::WalRecordInfo masked = decoded.record;
    for (std::size_t at = 0; at < masked.raw.size(); ++at)
        if (decoded.tree.hidden[at]) masked.raw[at] = '*';
    decoded.fields = inspect::walFields(masked);
    return std::make_shared<const DecodedRecord>(std::move(decoded));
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
        const int field = fieldAt(m_shown->fields, at);
        if (field < 0) break;
        const WalPart part = m_shown->fields[static_cast<std::size_t>(field)].part;
        QString text;
        const std::uint32_t first = at;
        for (; at < end; ++at) {
            const int next = fieldAt(m_shown->fields, at);
            if (next < 0 || m_shown->fields[static_cast<std::size_t>(next)].part != part) break;
            if (at > first) text += QLatin1Char(' ');
            text +=
                isHidden(at) ? QStringLiteral("**") : QString::fromStdString(base::hexBytes(shownBytes(at, at + 1)));
        }
        runs << WalByteLabel{text, static_cast<int>(first), static_cast<int>(part), true};
    }
    return runs;
}

// A long string spans several rows, each of which shows its own characters.
QList<WalByteLabel> RecordBytes::meaningsOf(std::uint32_t begin, std::uint32_t end) const {
    QList<WalByteLabel> meanings;
    for (int at = fieldAt(m_shown->fields, begin); at >= 0 && at < static_cast<int>(m_shown->fields.size()); ++at) {
        const WalField& field = m_shown->fields[static_cast<std::size_t>(at)];
        if (field.span.offset >= end) break;
        QString text;
        if (field.span.offset >= begin) {
            text = sayField(field.text);
        } else if (field.characters) {
            const std::uint32_t value = field.span.offset + field.tagBytes + field.lengthBytes;
            const std::uint32_t from = std::max(begin, value), to = std::min(end, field.span.end());
            if (from < to) text = QStringLiteral("…") + middleText(shownBytes(from, to));
        }
        // Only the description of the frame is translated. The rest consists of the protocol's names and values.
        const bool isData = field.part == WalPart::data || field.part == WalPart::crc;
        if (!text.isEmpty())
            meanings << WalByteLabel{text, static_cast<int>(field.span.offset), static_cast<int>(field.part), isData};
    }
    return meanings;
}

QString RecordBytes::sayField(const base::Text& text) const {
    const QString said = say(text);
    return m_log && m_log->session() ? withNames(said, *m_log->session()->roster()) : said;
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
    ++m_generation;
    if (m_wanted < 0 || !m_log) return show(nullptr);
    const WalLog& log = m_log->log();
    onPool(
        this,
        [number = m_wanted, revealed, directory = log.directory(), names = log.names(),
         from = log.marks().positionAt(static_cast<std::size_t>(m_wanted))]() -> std::shared_ptr<const DecodedRecord> {
            auto read = inspect::readWalRecords(inspect::localFiles(), directory, from, 1);
            if (!read || read->records.empty()) return nullptr;
            return decodeWalRecord({number, revealed, std::move(read->records.front()), {}, {}}, names);
        },
        [this, generation = m_generation](std::shared_ptr<const DecodedRecord> decoded) {
            if (generation == m_generation) show(std::move(decoded));
        });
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

WalCrcs RecordBytes::crc() const {
    if (!m_shown || !m_log) return {};
    const auto& marks = m_log->log().marks();
    const auto at = static_cast<std::size_t>(m_shown->number);
    if (at >= marks.size()) return {};
    const inspect::WalRecordInfo& record = m_shown->record;
    return {at > 0 ? crcHex(marks[at - 1].crc) : QString(),
            crcHex(record.crcStored),
            at + 1 < marks.size() ? crcHex(marks[at + 1].crc) : QString(),
            crcHex(record.crcComputed),
            record.kind == inspect::WalRecordKind::crc,
            record.crcOk};
}

const WalField* RecordBytes::field() const {
    if (!m_shown || m_pointed < 0) return nullptr;
    const int at = fieldAt(m_shown->fields, static_cast<std::uint32_t>(m_pointed));
    return at < 0 ? nullptr : &m_shown->fields[static_cast<std::size_t>(at)];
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
    return QString::fromStdString(walByte(m_shown->record, *field(), static_cast<std::uint32_t>(m_pointed)).bits);
}

QString RecordBytes::bitsAt(int byte) const {
    if (byte < 0 || byte >= size() || isHidden(static_cast<std::uint32_t>(byte))) return {};
    const auto value = static_cast<std::uint8_t>(m_shown->record.raw[static_cast<std::size_t>(byte)]);
    return QStringLiteral("%1").arg(value, 8, 2, QLatin1Char('0'));
}

QString RecordBytes::bitsText() const {
    if (!field()) return {};
    const auto at = static_cast<std::uint32_t>(m_pointed);
    return say(isHidden(at) ? inspect::explainBits(m_shown->record.raw, m_shown->tree, at).text
                            : walByte(m_shown->record, *field(), at).text);
}

}  // namespace raftarium::gui
