// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/exercises/file_saver.h"

#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSaveFile>

namespace raftarium::gui {

void FileSaver::reset(const QString& fileName) {
    static const QRegularExpression kUnsafe(QStringLiteral(R"([\s/\\:*?"<>|]+)"));
    m_save.cancel();
    m_path = offeredDocument(QString(fileName).replace(kUnsafe, QStringLiteral("_")));
    m_error.clear();
    m_busy = m_saved = false;
    emit changed();
}

FileSaver::Outcome FileSaver::write(const Content& content, const QString& path, bool replace) {
    if (!replace && QFileInfo::exists(path)) return {true, {}};
    makeOfferedFolder(path);
    if (!QFileInfo(path).dir().exists()) return {false, tr("The folder does not exist.")};
    const auto bytes = content(path);
    if (!bytes) return {false, say(bytes.error())};
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes->data(), static_cast<qint64>(bytes->size())) < 0 ||
        !file.commit())
        return {false, file.errorString()};
    return {};
}

void FileSaver::save(const QString& path, bool replace) {
    if (m_busy) return;
    m_path = path;
    m_error.clear();
    m_saved = false;
    m_busy = true;
    emit changed();
    m_save.run(
        this, [content = m_snapshot(), path, replace] { return write(content, path, replace); },
        [this](const Outcome& outcome) {
            m_busy = false;
            m_error = outcome.error;
            m_saved = !outcome.exists && m_error.isEmpty();
            emit changed();
            if (outcome.exists) emit fileExists();
        });
}

}  // namespace raftarium::gui
