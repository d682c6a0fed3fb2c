// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FileList lists the contents of a path while it is typed, and detects which entries the app can open.
#pragma once

#include "gui/session/files/path_kind.h"
#include "gui/session/models/latest_task.h"
#include "gui/session/models/row_model.h"

#include <QString>

#include <vector>

namespace raftarium::gui {

struct FileRow {
    Q_GADGET
    QML_VALUE_TYPE(pathRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString place MEMBER place CONSTANT)  // absolute
    Q_PROPERTY(raftarium::gui::PathKinds::Kind kind MEMBER kind CONSTANT)
    Q_PROPERTY(bool folder MEMBER folder CONSTANT)  // one can go into it

public:
    QString name, place;
    PathKind kind = PathKind::Other;
    bool folder = false;
    const QString& key() const { return place; }
    friend bool operator==(const FileRow&, const FileRow&) = default;
};

class FileList : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString path READ path WRITE setPath NOTIFY pathChanged)  // as it is typed
    // Also list files that the app cannot open, such as certificates and keys.
    Q_PROPERTY(bool all READ all WRITE setAll NOTIFY pathChanged)
    Q_PROPERTY(QString whole READ whole NOTIFY pathChanged)  // the path with "~" expanded
    Q_PROPERTY(QString above READ above NOTIFY pathChanged)
    Q_PROPERTY(QString home READ home CONSTANT)                // where browsing starts
    Q_PROPERTY(raftarium::gui::Rows* rows READ rows CONSTANT)  // FileRow items, folders first
    // The kind of the path itself. It is Missing until the check finishes.
    Q_PROPERTY(raftarium::gui::PathKinds::Kind kind READ kind NOTIFY looked)
    Q_PROPERTY(QString place READ place NOTIFY looked)  // see PathInfo
    Q_PROPERTY(bool known READ known NOTIFY looked)     // what is there
    Q_PROPERTY(int others READ others NOTIFY looked)    // the number of unlisted files

public:
    static constexpr std::size_t kRowsMax = 500;

    explicit FileList(QObject* parent = nullptr) : QObject(parent) {}

    const QString& path() const { return m_path; }
    void setPath(const QString& path);
    bool all() const { return m_all; }
    void setAll(bool all);
    QString whole() const;
    QString above() const;
    static QString home();
    Rows* rows() { return &m_rows; }
    const std::vector<FileRow>& listed() const { return m_rows.rows(); }
    PathKind kind() const { return m_known ? m_found.seen.kind : PathKind::Missing; }
    QString place() const { return m_known ? m_found.seen.place : QString(); }
    bool known() const { return m_known; }
    int others() const { return m_found.others; }
    Q_INVOKABLE void look();     // again
    Q_INVOKABLE void refresh();  // keeps the last result until the new one arrives

signals:
    void pathChanged();
    void looked();

private:
    struct Found {
        std::vector<FileRow> rows;
        PathInfo seen;
        int others = 0;
    };
    static Found find(const QString& path, bool all);

    QString m_path;
    bool m_all = false, m_known = false;
    LatestTask m_listing;
    Found m_found;
    RowModel<FileRow> m_rows;
};

}  // namespace raftarium::gui
