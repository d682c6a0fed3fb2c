// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FileDamage damages a stopped etcd member's files at seeded places. It shares no code with the readers under test.
#pragma once

#include "tests/e2e/node_cluster.h"

#include <QDir>
#include <QtEndian>

#include <random>

namespace raftarium::e2e {

class FileDamage {
public:
    // A name starts with the kind of file that is damaged.
    static inline const QStringList kKinds{
        "db-older",   "db-missing",    "db-empty",     "db-zeroed",   "db-meta",     "db-metas",     "db-root",
        "db-page",    "db-leaf",       "db-truncated", "db-value",    "snap-empty",  "snap-missing", "wal-byte",
        "wal-sector", "wal-truncated", "wal-segment",  "wal-missing", "db-wal-wiped"};
    static constexpr const char* kCanary = "SOUND-VALUE";  // "db-value" changes it

    FileDamage(const QString& directory, std::mt19937& random) : m_member(directory + "/member"), m_random(random) {}

    void apply(const QString& kind, const QByteArray& olderDatabase) {
        if (kind == "db-wal-wiped" || kind == "wal-missing") {
            QDir(kind == "wal-missing" ? m_member + "/wal" : m_member).removeRecursively();
        } else if (kind.startsWith("db")) {
            damageDatabase(kind, olderDatabase);
        } else if (kind.startsWith("wal")) {
            damageWal(kind);
        } else {
            const QStringList all = files("snap");
            for (const QString& path : m_random() % 2 == 0 ? all : all.mid(all.size() - 1))
                kind == "snap-empty" ? QFile::resize(path, 0) : QFile::remove(path);
        }
    }

    // Deletes the segments that etcd would purge, which it does only every 30 seconds.
    void purgeWal() const {
        const auto indexOf = [](const QString& path) {
            return path.section('-', -1).left(16).toULongLong(nullptr, 16);
        };
        const QStringList segments = files("wal"), snapshots = files("snap");
        for (qsizetype i = 1; i < segments.size() && !snapshots.isEmpty(); ++i)
            if (indexOf(segments[i]) < indexOf(snapshots.last())) QFile::remove(segments[i - 1]);
    }

private:
    static constexpr qsizetype kPage = 4096;

    QStringList files(const QString& type) const {
        QStringList paths;
        for (const QFileInfo& file : QDir(m_member + "/" + type).entryInfoList({"*." + type}, QDir::Files, QDir::Name))
            paths << file.filePath();
        return paths;
    }
    // File sizes differ a little between runs. Unlike a remainder, a fraction still gives a seed nearly the same place.
    qsizetype below(qsizetype end) { return static_cast<qsizetype>(m_random()) * std::max<qsizetype>(end, 1) >> 32; }

    void damageDatabase(const QString& kind, const QByteArray& older) {
        const QString path = m_member + "/snap/db";
        QByteArray content = contentOf(path);
        if (content.size() < 4 * kPage) return;
        const auto number = [&](qsizetype offset) { return qFromLittleEndian<qint64>(content.constData() + offset); };
        const auto zero = [&](qsizetype page) { content.replace(page * kPage, kPage, QByteArray(kPage, '\0')); };
        const qsizetype meta = number(kPage + 64) > number(64) ? 1 : 0,
                        pages = std::min(number(meta * kPage + 56), content.size() / kPage);
        if (kind == "db-older") content = older;
        if (kind == "db-empty") content.clear();
        if (kind == "db-zeroed") content.fill('\0');
        if (kind == "db-meta" || kind == "db-metas") zero(meta);
        if (kind == "db-metas") zero(1 - meta);
        if (kind == "db-root") zero(std::min(number(meta * kPage + 32), content.size() / kPage - 1));
        if (kind == "db-page") zero(2 + below(pages - 2));
        for (qsizetype at = 0; kind == "db-leaf" && (at = content.indexOf(kCanary)) >= 0;) zero(at / kPage);
        if (kind == "db-truncated") content.truncate((2 + below(pages - 2)) * kPage);
        if (kind == "db-value") content.replace(kCanary, "WRONG-VALUE");
        writeFile(path, content);
        if (kind == "db-missing") QFile::remove(path);
    }

    void damageWal(const QString& kind) {
        const QStringList segments = files("wal");
        if (segments.isEmpty()) return;
        QFile file(segments[below(segments.size())]);
        if (!file.open(QIODevice::ReadWrite)) return;
        const QByteArray head = file.read(256 << 10);
        qsizetype used = head.size();
        while (used > 0 && head[used - 1] == '\0') --used;
        const qsizetype offset = below(used);
        if (kind == "wal-byte" && used > 0 && file.seek(offset)) file.putChar(static_cast<char>(head[offset] ^ 0x10));
        if (kind == "wal-sector" && file.seek(offset / 512 * 512)) file.write(QByteArray(512, '\0'));
        if (kind == "wal-truncated") file.resize(offset);
        if (kind == "wal-segment") file.remove();
    }

    QString m_member;
    std::mt19937& m_random;
};

}  // namespace raftarium::e2e
