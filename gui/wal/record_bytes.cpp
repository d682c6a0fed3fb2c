// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/wal/record_bytes.h"

#include "cluster/base/byte_text.h"
#include "cluster/base/coding.h"
#include "cluster/inspect/local_files.h"
#include "gui/models/on_pool.h"
#include "gui/models/text/say.h"
#include "gui/widgets/with_names.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

using inspect::WalField;
using inspect::WalPart;

namespace {

// Of bytes within a text. At its ends spaces are escaped; these are not its ends.
QString middleText(const std::string& bytes) {
    return QString::fromStdString(base::byteText("|" + bytes + "|")).chopped(1).mid(1);
}
QString crcHex(std::uint32_t crc) { return QString::fromStdString(base::hexDigits(crc, 8)); }

}  // namespace

int RecordBytes::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : (size() + kRowBytes - 1) / kRowBytes;
}

QHash<int, QByteArray> RecordBytes::roleNames() const {
    return {{PlaceRole, "place"}, {RunsRole, "runs"}, {MeaningsRole, "meanings"}};
}

QVariant RecordBytes::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const auto begin = static_cast<std::uint32_t>(index.row() * kRowBytes);
    const auto end = std::min<std::uint32_t>(begin + kRowBytes, static_cast<std::uint32_t>(size()));
    if (role == PlaceRole) return QString::number(m_shown->record.offset + begin, 16);
    if (role == RunsRole) return runsOf(begin, end);
    return role == MeaningsRole ? meaningsOf(begin, end) : QVariant();
}

QVariantList RecordBytes::runsOf(std::uint32_t begin, std::uint32_t end) const {
    QVariantList runs;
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
            text += QString::fromStdString(base::hexBytes(std::string_view(m_shown->record.raw).substr(at, 1)));
        }
        runs << QVariantMap{{"text", text}, {"begin", first}, {"part", static_cast<int>(part)}};
    }
    return runs;
}

// A long text goes on through many rows: each shows its own characters.
QVariantList RecordBytes::meaningsOf(std::uint32_t begin, std::uint32_t end) const {
    QVariantList meanings;
    for (int at = fieldAt(m_shown->fields, begin); at >= 0 && at < static_cast<int>(m_shown->fields.size()); ++at) {
        const WalField& field = m_shown->fields[static_cast<std::size_t>(at)];
        if (field.span.offset >= end) break;
        QString text;
        if (field.span.offset >= begin) {
            text = sayField(field.text);
        } else if (field.characters) {
            const std::uint32_t value = field.span.offset + field.tagBytes + field.lengthBytes;
            const std::uint32_t from = std::max(begin, value), to = std::min(end, field.span.end());
            if (from < to) text = QStringLiteral("…") + middleText(m_shown->record.raw.substr(from, to - from));
        }
        if (!text.isEmpty())
            meanings << QVariantMap{
                {"text", text},
                {"begin", field.span.offset},
                {"part", static_cast<int>(field.part)},
                // What the log's own format adds is ours to say; the rest are names and values of the protocol.
                {"isData", field.part == WalPart::data || field.part == WalPart::crc}};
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
    if (log) connect(log, &WalModel::chosenChanged, this, &RecordBytes::read);
    emit logChanged();
    read();
}

void RecordBytes::read() {
    const auto wanted = m_log ? static_cast<qint64>(m_log->chosen()) : -1;
    if (wanted == m_wanted) return;
    m_wanted = wanted;
    if (wanted < 0) return show(nullptr);
    const auto& marks = m_log->log().marks();
    const auto at = static_cast<std::size_t>(wanted);
    onPool(
        this,
        [wanted, directory = m_log->log().directory(), from = marks.positionAt(at)] {
            auto shown = std::make_unique<Shown>();
            auto read = inspect::readWalRecords(inspect::localFiles(), directory, from, 1);
            if (!read || read->records.empty()) return std::unique_ptr<Shown>();
            shown->number = wanted;
            shown->record = std::move(read->records.front());
            shown->fields = inspect::walFields(shown->record);
            return shown;
        },
        [this, wanted, directory = m_log->directory()](std::unique_ptr<Shown> shown) {
            if (wanted == m_wanted && m_log && directory == m_log->directory()) show(std::move(shown));
        });
}

void RecordBytes::show(std::unique_ptr<Shown> shown) {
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

QVariantMap RecordBytes::crc() const {
    if (!m_shown || !m_log) return {};
    const auto& marks = m_log->log().marks();
    const auto at = static_cast<std::size_t>(m_shown->number);
    if (at >= marks.size()) return {};
    const inspect::WalRecordInfo& record = m_shown->record;
    return {{"before", at > 0 ? crcHex(marks[at - 1].crc) : QString()},
            {"own", crcHex(record.crcStored)},
            {"after", at + 1 < marks.size() ? crcHex(marks[at + 1].crc) : QString()},
            {"computed", crcHex(record.crcComputed)},
            {"carries", record.kind == inspect::WalRecordKind::crc},
            {"whole", record.crcOk}};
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
    return QString::fromStdString(walByte(m_shown->record, *field(), static_cast<std::uint32_t>(m_pointed)).bits);
}

QString RecordBytes::bitsAt(int byte) const {
    if (byte < 0 || byte >= size()) return {};
    const auto value = static_cast<std::uint8_t>(m_shown->record.raw[static_cast<std::size_t>(byte)]);
    return QStringLiteral("%1").arg(value, 8, 2, QLatin1Char('0'));
}

QString RecordBytes::bitsText() const {
    return field() ? say(walByte(m_shown->record, *field(), static_cast<std::uint32_t>(m_pointed)).text) : QString();
}

}  // namespace raftarium::gui
