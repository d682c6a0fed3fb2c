// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/damage_trial.h"

#include "cluster/common/base/coding.h"
#include "cluster/control/supervisor/trial_start.h"
#include "cluster/inspect/listing/wal_tree.h"
#include "cluster/inspect/wal/local_files.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"

#include <QDir>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <utility>

namespace raftarium::gui {

struct DamageTrial::Tried {
    base::Result<control::TrialOutcome> outcome;
};

namespace {

QString byteHex(char byte) { return QString::fromStdString(base::hexBytes({&byte, 1})); }

// A node logs offsets in decimal, so its message gets the hex form that the list of records shows.
QString withHexOffsets(const QString& message) {
    static const QRegularExpression kOffset(QStringLiteral("\\boffset (\\d+)\\b"));
    QString text = message;
    for (const QRegularExpressionMatch& match : kOffset.globalMatch(message))
        text.insert(match.capturedEnd() + text.size() - message.size(),
                    QStringLiteral(" (%1)").arg(walOffsetWithPrefix(match.captured(1).toULongLong())));
    return text;
}

base::Status writeByte(const std::string& file, std::uint64_t offset, char byte) {
    const auto opened = inspect::localFiles().open(file, base::OpenMode::readWrite);
    return opened ? (*opened)->writeAt(offset, {&byte, 1}) : base::Status(opened.error());
}

base::Status cutFile(const std::string& file, std::uint64_t bytes) {
    const auto opened = inspect::localFiles().open(file, base::OpenMode::readWrite);
    return opened ? (*opened)->truncate(bytes) : base::Status(opened.error());
}

// On the disk, not in /tmp, which may be memory. It goes with its files when the trial is over.
QString placeOfTrials() {
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::CacheLocation);
    return QDir().mkpath(folder) ? folder + QStringLiteral("/trial-XXXXXX") : QStringLiteral("trial-XXXXXX");
}

}  // namespace

DamageTrial::~DamageTrial() {
    if (m_canceled) *m_canceled = true;
}

void DamageTrial::setBytes(RecordBytes* bytes) {
    if (bytes == m_bytes) return;
    m_bytes = bytes;
    emit changed();
}

void DamageTrial::clear() {
    if (m_canceled) *m_canceled = true;
    m_canceled.reset();
    m_outcome = None;
    m_change.clear();
    m_meaning.clear();
    m_said.clear();
    emit changed();
}

void DamageTrial::flip(int byte, int bit) {
    const inspect::WalRecordInfo* record = m_bytes ? m_bytes->record() : nullptr;
    if (!record || byte < 0 || byte >= m_bytes->size() || bit < 0 || bit > 7) return;
    clear();
    const auto at = static_cast<std::size_t>(byte);
    std::string raw = record->raw;
    const char before = raw[at], after = static_cast<char>(before ^ (1 << bit));
    raw[at] = after;
    const std::uint64_t offset = record->offset + at;
    m_change = tr("byte %1: %2 → %3").arg(walOffsetWithPrefix(offset), byteHex(before), byteHex(after));
    const auto now = inspect::textOfRecordBytes(std::move(raw));
    const QString was = say(inspect::summarizeRecord(record->kind, record->dataBytes(), {}).line()),
                  is = now ? say(*now) : QString();
    if (now && is != was) m_meaning = tr("“%1” became “%2”").arg(was, is);
    run([offset, after](const std::string& segment) { return writeByte(segment, offset, after); });
}

void DamageTrial::cut(int byte) {
    const inspect::WalRecordInfo* record = m_bytes ? m_bytes->record() : nullptr;
    if (!record || byte < 0 || byte >= m_bytes->size()) return;
    clear();
    const std::uint64_t offset = record->offset + static_cast<std::uint64_t>(byte);
    m_change = tr("truncated at byte %1").arg(walOffsetWithPrefix(offset));
    run([offset](const std::string& segment) { return cutFile(segment, offset); });
}

void DamageTrial::run(std::function<base::Status(const std::string& segment)> damage) {
    const WalModel* log = m_bytes->log();
    control::TrialRequest request;
    request.log = log->log().directory();
    if (log->session() && !log->member().isEmpty()) {
        request.cluster = log->session()->clusterName().toStdString();
        request.node = log->member().toStdString();
    }
    for (const auto& each : log->log().segments())
        if (!each.reserved && each.sequence == m_bytes->record()->sequence)
            request.change = [damage, name = each.name](const std::string& copy) { return damage(copy + "/" + name); };
    m_outcome = Running;
    m_canceled = std::make_shared<std::atomic<bool>>(false);
    emit changed();
    onPool(
        this,
        [request, canceled = m_canceled, place = placeOfTrials()]() mutable {
            const QTemporaryDir folder(place);
            if (!folder.isValid()) return Tried{base::Error{base::Errc::ioError, folder.errorString().toStdString()}};
            request.folder = folder.path().toStdString();
            return Tried{control::tryStart(request, *canceled)};
        },
        [this, canceled = m_canceled](const Tried& tried) {
            if (canceled == m_canceled) take(tried);
        });
}

void DamageTrial::take(const Tried& tried) {
    m_canceled.reset();
    if (!tried.outcome) {
        m_outcome = Failed;
        m_said = say(tried.outcome.error());
    } else {
        m_outcome = !tried.outcome->serves ? Refused : tried.outcome->repaired ? Repaired : Unnoticed;
        m_said = withHexOffsets(QString::fromStdString(tried.outcome->said));
    }
    emit changed();
}

}  // namespace raftarium::gui
