// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyRows holds the visible rows of the key tree, each open branch followed by its contents. That is also the byte
// order of the keys, so a binary search finds any row. A row of kind More represents the unread rest of a level. This
// class reads nothing itself; KeyTree does.
#pragma once

#include "cluster/control/client/etcd_types.h"
#include "cluster/control/keys/key_page.h"
#include "gui/workspaces/keys/tree/key_choice.h"

#include <QAbstractListModel>
#include <QByteArray>
#include <QQmlEngine>

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::gui {

class KeyRows : public QAbstractListModel {
    Q_OBJECT
    QML_ANONYMOUS  // in QML its enums are those of KeyTree

        public : enum Kind {
            Branch,
            More,
            Key
        };  // in this order where keys are the same
    Q_ENUM(Kind)
    enum Roles {
        KindRole = Qt::UserRole + 1,
        NameRole,      // the part of the key below its branch, as byteText() shows it
        FullNameRole,  // the whole key
        DepthRole,
        OpenRole,
        KeysRole,     // the number of keys below a branch, or kUncounted
        ValueRole,    // the beginning of the value; empty until it is read
        EscapedRole,  // the name has bytes that are no text
        VersionRole,
        ModifiedRole,
        LeaseRole,         // hex, or empty
        LaterRole,         // it changed after the revision that is shown
        LaterUnknownRole,  // it may have changed since then
        DoubtfulRole,      // the files do not prove its state at that revision
        ChosenRole,        // KeyChoice::Mark
        PartlyRole         // of a branch: not all that is in it is ticked alike
    };

    explicit KeyRows(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    // Begins anew: below this prefix, or (flat) with keys that contain `needle`.
    void begin(std::string prefix, std::optional<std::string> needle = std::nullopt);
    // The next page of a level. Its rows take the place of the row More that stood for them.
    void take(const std::string& parent, const keys::KeyPage& page);
    // Becomes what the other one is, by the fewest steps, so that a view keeps its place.
    void adopt(KeyRows& other);
    void open(int row);   // a row More follows, which is to be read
    void close(int row);  // with all that is open below
    // A change of the store after what was read. Changes come in their order; older ones do no harm.
    void change(const client::KeyValue& kv, bool deleted);
    // One that came while a page from `from` on was read: the page may not have it, what was there before has it.
    void changeInPage(const client::KeyValue& kv, bool deleted, const std::string& parent, const std::string& from,
                      const keys::KeyPage& page);
    void take(const keys::KeyDetail& detail);
    void setCount(const std::string& branch, std::int64_t keys);  // of a branch row, or of the whole prefix
    void forgetLater();                                           // the marks of what changed later

    const keys::KeyItem* item(int row) const;
    Kind kind(int row) const { return m_rows[static_cast<std::size_t>(row)]->kind; }
    bool isOpen(int row) const { return m_rows[static_cast<std::size_t>(row)]->open; }
    bool hasDetail(int row) const { return m_rows[static_cast<std::size_t>(row)]->detailed; }
    std::string parentOf(int row) const;      // the prefix of its level
    int rowOf(const std::string& key) const;  // of a key; -1
    int branchRow(const std::string& key) const { return find(key, Branch); }
    std::string unreadFrom(const std::string& parent) const;  // empty: the level is read to its end
    std::size_t rowsOf(const std::string& parent) const;      // how many rows of a level are there
    std::vector<std::string> openBranches() const;
    std::int64_t total() const { return m_total; }       // may be kUncounted
    std::vector<std::string> uncountedBranches() const;  // followed by the prefix if the total is uncounted

    void toggleChosen(int row);
    void clearChosen();
    const KeyChoice& choice() const { return m_choice; }

signals:
    void choiceChanged();

private:
    struct Row {
        Kind kind = Key;
        keys::KeyItem item;
        int depth = 0;
        std::size_t parentSize = 0;  // the level's prefix is the beginning of the key
        bool open = false;
        std::int64_t countedAt = 0;  // revision of `item.keys`
        bool counted = true;         // if false, `item.keys` is kUncounted or left from an earlier read
        bool detailed = false;
        keys::LaterChange later = keys::LaterChange::none;
        std::string beginning;
        std::size_t valueSize = 0;
    };
    using Rows = std::vector<std::unique_ptr<Row>>;

    std::size_t placeOf(const std::string& key, Kind kind) const;
    int find(const std::string& key, Kind kind) const;  // -1
    void insert(std::size_t place, Rows rows);
    void remove(std::size_t first, std::size_t behind);
    void changeBelow(const client::KeyValue& kv, bool deleted, std::size_t parentSize, int depth);
    void changeKey(const client::KeyValue& kv, bool deleted, std::size_t parentSize, int depth);
    bool changeBranch(int row, const client::KeyValue& kv, bool deleted);
    bool isUnread(const std::string& parent, const std::string& key) const;
    void recountChosen(const keys::KeyItem& item, std::int64_t keys) {
        if (keys != keys::kUncounted && m_choice.recount(item.key, item.branch, keys)) emit choiceChanged();
    }
    void touched(int row) { emit dataChanged(index(row), index(row)); }
    QString nameOf(const Row& row, bool whole) const;

    Rows m_rows;
    std::string m_prefix;
    std::optional<std::string> m_needle;
    std::map<std::string, std::string> m_unread;  // by level: where what was not read begins
    std::int64_t m_total = 0, m_totalAt = 0;      // keys below the prefix, and the revision they were counted at
    bool m_totalCounted = true;
    KeyChoice m_choice;
};

}  // namespace raftarium::gui
