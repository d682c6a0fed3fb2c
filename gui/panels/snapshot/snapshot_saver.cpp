// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/snapshot/snapshot_saver.h"

#include "cluster/control/action/command_text.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/session/files/private_file.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"

#include <QCryptographicHash>
#include <QDate>
#include <QFileInfo>
#include <QSaveFile>

#include <utility>

namespace raftarium::gui {

namespace {

constexpr int kShareEachMs = 100;
constexpr qsizetype kHashBytes = 32;

base::Error fileError(const QSaveFile& file) {
    return base::sayError(base::Errc::ioError, {RAFTARIUM_TEXT("Snapshot", "cannot write {0}: {1}"),
                                                {file.fileName().toStdString(), file.errorString().toStdString()}});
}

// The last 32 bytes of a snapshot are the SHA-256 of everything before them.
class HashedFile {
public:
    explicit HashedFile(const QString& path) : m_file(path) {}

    base::Status open() { return openPrivateFile(m_file) ? base::Status() : fileError(m_file); }
    base::Status write(std::string_view piece) {
        const QByteArray bytes(piece.data(), static_cast<qsizetype>(piece.size()));
        m_size += bytes.size();
        m_end += bytes;
        const qsizetype sure = m_end.size() - kHashBytes;
        if (sure > 0) {
            m_hash.addData(QByteArrayView(m_end).first(sure));
            m_end.remove(0, sure);
        }
        return m_file.write(bytes) == bytes.size() ? base::Status() : fileError(m_file);
    }
    base::Result<qint64> close() {
        if (m_end.size() != kHashBytes || m_hash.result() != m_end)
            return base::sayError(
                base::Errc::corruption,
                {RAFTARIUM_TEXT("Snapshot", "The snapshot received from the node was incomplete. Try again."), {}});
        if (!m_file.commit()) return fileError(m_file);
        return m_size;
    }

private:
    QSaveFile m_file;
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
    QByteArray m_end;  // the last bytes received, which may be the hash
    qint64 m_size = 0;
};

}  // namespace

QString SnapshotSaver::suggestedFile() const {
    const QString cluster = m_session ? m_session->clusterName() : QString();
    const QString stem = cluster + u'-' + QDate::currentDate().toString(Qt::ISODate);
    QString path = offeredDocument(stem + QStringLiteral(".db"));
    for (int number = 2; QFileInfo::exists(path); ++number)
        path = offeredDocument(QStringLiteral("%1-%2.db").arg(stem).arg(number));
    return path;
}

client::Servers SnapshotSaver::server() const {
    client::Servers one;
    if (!m_session) return one;
    for (const Roster::Endpoint& endpoint : m_session->roster()->endpoints())
        if (endpoint.name == m_member && !endpoint.address.isEmpty()) {
            one.endpoints = {endpoint.address.toStdString()};
            one.credentials = endpoint.credentials;
        }
    return one;
}

QString SnapshotSaver::command() const {
    const client::Servers one = server();
    if (one.endpoints.empty() || m_file.trimmed().isEmpty()) return {};
    return QString::fromStdString(control::etcdctlCall(one) + " snapshot save " +
                                  control::shellWord(pathOfTyped(m_file).toStdString()));
}

void SnapshotSaver::save() {
    const client::Servers one = server();
    if (m_work || one.endpoints.empty()) return;
    const QString path = pathOfTyped(m_file);
    makeOfferedFolder(path);
    m_work = std::make_shared<Work>();
    m_share = 0;
    m_timer = startTimer(kShareEachMs);
    emit changed();
    client::ClientOptions options;
    options.endpoints = one.endpoints;
    options.credentials = one.credentials;
    onPool(
        this,
        [options, path, work = m_work]() -> base::Result<qint64> {
            HashedFile file(path);
            if (const base::Status opened = file.open(); !opened) return opened.error();
            std::uint64_t come = 0;
            const auto take = [&](std::string_view piece, std::uint64_t remaining) -> base::Status {
                if (work->canceled) return base::Error{base::Errc::aborted, "canceled"};
                come += piece.size();
                work->share = static_cast<double>(come) / static_cast<double>(come + remaining);
                return file.write(piece);
            };
            if (const base::Status read = client::EtcdClient::create(options)->snapshot(take); !read)
                return read.error();
            return file.close();
        },
        [this, path, work = m_work](const base::Result<qint64>& size) {
            if (work != m_work) return;  // canceled
            killTimer(std::exchange(m_timer, 0));
            m_work.reset();
            emit changed();
            if (size)
                emit saved(path, sizeText(*size));
            else
                emit failed(gui::say(size.error()));
        });
}

void SnapshotSaver::cancel() {
    if (!m_work) return;
    m_work->canceled = true;
    m_work.reset();
    killTimer(std::exchange(m_timer, 0));
    emit changed();
}

void SnapshotSaver::timerEvent(QTimerEvent*) {
    if (!m_work) return;
    m_share = m_work->share;
    emit changed();
}

}  // namespace raftarium::gui
