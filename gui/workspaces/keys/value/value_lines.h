// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ValueLines is the list model of a key's value at revision B, or of its diff from revision A. Values are read, split
// and compared on a pool thread, because they can have many megabytes.
#pragma once

#include "cluster/inspect/values/decoded_value.h"
#include "gui/session/models/latest_task.h"
#include "gui/workspaces/keys/source/key_source.h"
#include "gui/workspaces/keys/value/diff_rows.h"
#include "gui/workspaces/keys/value/path_list.h"
#include "gui/workspaces/keys/value/text_lines.h"
#include "gui/workspaces/keys/value/value_pair.h"

#include <QAbstractListModel>
#include <QByteArray>
#include <QPointer>
#include <QQmlEngine>

#include <memory>
#include <string>
#include <vector>

namespace raftarium::gui {

class ValueLines : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::KeySource* source READ source WRITE setSource NOTIFY queryChanged)
    Q_PROPERTY(bool doubtful MEMBER m_doubtful NOTIFY doubtfulChanged)  // copy() then warns that the value is a guess
    Q_PROPERTY(bool active READ active WRITE setActive NOTIFY queryChanged)
    Q_PROPERTY(QByteArray key READ key WRITE setKey NOTIFY queryChanged)
    Q_PROPERTY(double a READ a WRITE setA NOTIFY queryChanged)  // 0: B alone
    Q_PROPERTY(double b READ b WRITE setB NOTIFY queryChanged)  // 0: nothing
    // The oldest revision that can be read: there a value that a compaction kept is found.
    Q_PROPERTY(double oldest READ oldest WRITE setOldest NOTIFY queryChanged)
    Q_PROPERTY(Form form READ form WRITE setForm NOTIFY queryChanged)
    Q_PROPERTY(int columns READ columns WRITE setColumns NOTIFY queryChanged)  // characters a line has room for
    Q_PROPERTY(Form shownForm READ shownForm NOTIFY stateChanged)              // what Automatic chose; never Automatic
    Q_PROPERTY(bool loading READ loading NOTIFY stateChanged)
    Q_PROPERTY(QString error READ error NOTIFY stateChanged)
    Q_PROPERTY(double shownBytes READ shownBytes NOTIFY stateChanged)  // fewer, where a recording has its beginning
    Q_PROPERTY(double bytes READ bytes NOTIFY stateChanged)            // of B's value
    Q_PROPERTY(QByteArray value READ value NOTIFY valueChanged)        // of B; empty while it is not editable
    Q_PROPERTY(bool editable READ editable NOTIFY valueChanged)        // it was read, and a request can write it
    Q_PROPERTY(bool json READ json NOTIFY stateChanged)                // the values are JSON
    Q_PROPERTY(bool text READ text NOTIFY stateChanged)                // they are text
    Q_PROPERTY(bool same READ same NOTIFY stateChanged)                // A and B have the same value
    Q_PROPERTY(raftarium::gui::Rows* paths READ paths CONSTANT)        // with A, if both have fields
    Q_PROPERTY(bool structured READ structured NOTIFY stateChanged)    // the values have fields
    Q_PROPERTY(int changeCount READ changeCount NOTIFY stateChanged)   // runs of changed lines outside of folds
    Q_PROPERTY(QString kind READ kind NOTIFY stateChanged)             // of a Kubernetes object
    Q_PROPERTY(QString apiVersion READ apiVersion NOTIFY stateChanged)
    Q_PROPERTY(QString note READ note NOTIFY stateChanged)   // how B was decoded, or why it was not
    Q_PROPERTY(bool secret READ secret NOTIFY stateChanged)  // A or B is a Kubernetes Secret
    Q_PROPERTY(bool revealed READ revealed WRITE setRevealed NOTIFY queryChanged)  // resets with the key
    // The format cannot mask single fields of a Secret, so there are no lines until the user reveals it.
    Q_PROPERTY(bool concealed READ concealed NOTIFY stateChanged)

public:
    enum Form { Automatic = -1, Text, Json, Hex, Escaped, Decoded };
    Q_ENUM(Form)
    // The roles are the fields of DiffRow.
    enum Roles {
        TextRole = Qt::UserRole + 1,
        SignRole,
        FoldedRole,
        FoldedChangesRole,
        WrappedRole,
        OldNumberRole,
        NewNumberRole,
        MarkFromRole,
        MarkToRole,
        NameEndRole
    };

    struct Shown {
        std::vector<DiffRow> lines;
        std::vector<PathChange> paths;
        inspect::DecodedValue identity;  // of B, without its fields
        Form form = Text;
        bool json = false, text = false, same = false, structured = false, secret = false, concealed = false;
    };
    // Lays out one value, or two if `before` is not null. It is thread-safe.
    static Shown show(const std::string* before, const std::string& after, Form form, int columns,
                      bool revealed = false);

    explicit ValueLines(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    KeySource* source() const { return m_source; }
    void setSource(KeySource* source);
    bool active() const { return m_active; }
    void setActive(bool active);
    QByteArray key() const { return m_key; }
    void setKey(const QByteArray& key);
    double a() const { return static_cast<double>(m_a); }
    void setA(double revision);
    double b() const { return static_cast<double>(m_b); }
    void setB(double revision);
    double oldest() const { return static_cast<double>(m_oldest); }
    void setOldest(double revision);
    Form form() const { return m_form; }
    void setForm(Form form);
    int columns() const { return m_columns; }
    void setColumns(int columns);
    Form shownForm() const { return m_shown.form; }
    bool loading() const { return m_asking; }
    QString error() const { return m_error; }
    double bytes() const { return m_values ? static_cast<double>(m_values->size) : 0; }
    double shownBytes() const { return m_values ? static_cast<double>(m_values->after.size()) : 0; }
    QByteArray value() const;
    bool editable() const;
    bool json() const { return m_shown.json; }
    bool text() const { return m_shown.text; }
    bool same() const { return m_shown.same; }
    PathList* paths() { return &m_paths; }
    bool structured() const { return m_shown.structured || m_shown.json; }
    int changeCount() const;
    QString kind() const { return QString::fromStdString(m_shown.identity.kind); }
    QString apiVersion() const { return QString::fromStdString(m_shown.identity.apiVersion); }
    QString note() const;
    bool secret() const { return m_shown.secret; }
    bool revealed() const { return m_revealed; }
    void setRevealed(bool revealed);
    bool concealed() const { return m_shown.concealed; }
    // Shows these values, instead of reading those of `key` at `a` and `b`.
    Q_INVOKABLE void showPair(const raftarium::gui::ValuePair& pair);
    Q_INVOKABLE void expand(int row);  // replaces a fold with its lines
    Q_INVOKABLE void expandAll();
    // Returns the first row of the next change after `row`, or before it. It wraps around, and is -1 without changes.
    Q_INVOKABLE int nextChange(int row, bool backward) const;
    Q_INVOKABLE void readAgain() { ask(); }
    // B's value, to the clipboard, in the form that is shown. Text that is none is escaped.
    Q_INVOKABLE void copy() const;
    // What is shown from a place to another, without the breaks that only the width makes.
    Q_INVOKABLE QString textBetween(int firstRow, int firstColumn, int lastRow, int lastColumn) const;

signals:
    void queryChanged();
    void stateChanged();
    void valueChanged();
    void doubtfulChanged();

private:
    struct Values {
        QByteArray key;
        std::int64_t a = 0, b = 0;
        std::string before, after;
        std::size_t size = 0;  // of B's whole value
        bool deleted = false;  // `after` is the value that was deleted
    };
    struct Answer {
        std::shared_ptr<const Values> values;
        Shown shown;
        base::Status status;
    };
    void ask();
    void read();
    static base::Status readValues(const keys::KeyReader& reader, std::int64_t oldest, Values& values);
    void finish(Answer answer, const LatestTask::Ticket& ticket);

    QPointer<KeySource> m_source;
    QByteArray m_key;
    std::int64_t m_a = 0, m_b = 0, m_oldest = 0;
    Form m_form = Automatic;
    int m_columns = 80;
    bool m_active = false, m_asking = false, m_waiting = false, m_revealed = false, m_doubtful = false;
    bool m_outdated = true;  // the lines do not match the properties yet
    LatestTask m_read;
    QString m_error;
    std::shared_ptr<const Values> m_values;
    Shown m_shown;
    PathList m_paths;
};

}  // namespace raftarium::gui
