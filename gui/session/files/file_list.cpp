// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/files/file_list.h"

#include "gui/session/models/platform.h"
#include "gui/session/models/text/typed_path.h"

#include <QDir>

namespace raftarium::gui {

QString FileList::home() { return Platform::inBrowser() ? Platform::sharedFolder() : QDir::homePath(); }

QString FileList::whole() const { return pathOfTyped(m_path); }

QString FileList::above() const { return QDir::cleanPath(whole() + QStringLiteral("/..")); }

// Runs on a pool thread.
FileList::Found FileList::find(const QString& path, bool all) {
    Found found;
    found.seen = inspectPath(path);
    if (path.isEmpty()) return found;
    // The input may be the prefix of a name.
    const QFileInfo info(path);
    const QDir folder = info.isDir() ? QDir(path) : info.dir();
    const QString begins = info.isDir() || info.exists() ? QString() : info.fileName();
    const auto entries =
        folder.entryInfoList(QDir::AllEntries | QDir::NoDotAndDotDot, QDir::Name | QDir::DirsFirst | QDir::IgnoreCase);
    for (const QFileInfo& entry : entries) {
        if (!entry.fileName().startsWith(begins, Qt::CaseInsensitive)) continue;
        if (found.rows.size() == kRowsMax) {
            ++found.others;
            continue;
        }
        const PathInfo seen = inspectPath(entry.absoluteFilePath());
        if (entry.isDir() || all || seen.canBeOpened())
            found.rows.push_back({entry.fileName(), entry.absoluteFilePath(), seen.kind, entry.isDir()});
        else
            ++found.others;
    }
    return found;
}

void FileList::setPath(const QString& path) {
    if (path == m_path) return;
    m_path = path;
    emit pathChanged();
    look();
}

void FileList::setAll(bool all) {
    if (all == m_all) return;
    m_all = all;
    emit pathChanged();
    look();
}

void FileList::look() {
    m_known = false;
    emit looked();
    refresh();
}

void FileList::refresh() {
    m_listing.run(
        this, [path = whole(), all = m_all] { return find(path, all); },
        [this](Found found) {
            m_found = std::move(found);
            m_known = true;
            m_rows.show(m_found.rows);
            emit looked();
        });
}

}  // namespace raftarium::gui
