// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RowModel is a list model for QML whose rows are structs. The row type declares the names and types of the properties
// that a delegate receives:
//
//     struct LeaseRow {
//         Q_GADGET
//         QML_VALUE_TYPE(leaseRow)
//         Q_PROPERTY(QString name MEMBER name CONSTANT)
//         Q_PROPERTY(double seconds MEMBER seconds CONSTANT)
//     public:
//         QString name;
//         double seconds = 0;
//         const QString& key() const { return name; }
//         friend bool operator==(const LeaseRow&, const LeaseRow&) = default;
//     };
//
//     Repeater { model: view.leases; LeaseLine { required property leaseRow row } }      // the whole row, or
//     Repeater { model: view.leases; TextLabel { required property string name } }       // what is needed of it
//
// A view owns a RowModel<LeaseRow> and exposes it as a property of type raftarium::gui::Rows*. Other structs with
// QML_VALUE_TYPE can be properties of rows and views, alone or in a QList.
#pragma once

#include <QAbstractListModel>
#include <QMetaProperty>
#include <QQmlEngine>

#include <algorithm>
#include <type_traits>
#include <utility>
#include <vector>

namespace raftarium::gui {

// Rows is the base class that QML sees.
class Rows : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to a view")
    Q_PROPERTY(int count READ count NOTIFY countChanged)

public:
    using QAbstractListModel::QAbstractListModel;
    int count() const { return rowCount(); }

signals:
    void countChanged();

protected:
    static constexpr int kWholeRow = Qt::UserRole;  // the roles of the properties follow, in order

    static QHash<int, QByteArray> rolesOf(const QMetaObject& type);
    static QList<int> changedRoles(const QMetaObject& type, const void* before, const void* after);
};

template <typename Row>
concept RowWithKey = requires(const Row& row) { row.key() < row.key(); };

// Row is a struct as above, with operator==. If it has a unique key(), a row that changes position is moved together
// with its delegate. Otherwise rows are identified by position.
template <typename Row>
class RowModel : public Rows {
public:
    using Rows::Rows;

    const std::vector<Row>& rows() const { return m_rows; }

    // Replaces the rows and notifies views of the differences only.
    void show(std::vector<Row> wanted) {
        if (wanted == m_rows) return;
        const std::size_t before = m_rows.size();
        const auto known = removeUnwanted(wanted);
        for (std::size_t at = 0; at < wanted.size();) {
            std::size_t end = at;
            while (end < wanted.size() && isNew(known, wanted[end], end)) ++end;
            if (end > at) {
                insert(wanted, at, end);
                at = end;
            } else {
                put(std::move(wanted[at]), at);
                ++at;
            }
        }
        remove(wanted.size(), m_rows.size());
        if (m_rows.size() != before) emit countChanged();
    }

    int rowCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
    }
    QVariant data(const QModelIndex& index, int role) const override {
        if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
        const Row& row = m_rows[static_cast<std::size_t>(index.row())];
        if (role == kWholeRow) return QVariant::fromValue(row);
        if (role <= kWholeRow) return {};
        return Row::staticMetaObject.property(role - kWholeRow - 1).readOnGadget(&row);
    }
    QHash<int, QByteArray> roleNames() const override { return rolesOf(Row::staticMetaObject); }

private:
    static auto keysOf(const std::vector<Row>& rows) {
        if constexpr (RowWithKey<Row>) {
            std::vector<std::decay_t<decltype(rows.front().key())>> keys;
            keys.reserve(rows.size());
            for (const Row& row : rows) keys.push_back(row.key());
            std::sort(keys.begin(), keys.end());
            return keys;
        } else {
            return rows.size();
        }
    }
    // Returns whether this row is new. `known` holds the keys of the existing rows, or their count.
    template <typename Known>
    static bool isNew(const Known& known, const Row& row, std::size_t at) {
        if constexpr (RowWithKey<Row>)
            return !std::binary_search(known.begin(), known.end(), row.key());
        else
            return at >= known;
    }
    static bool isSame(const Row& one, const Row& other) {
        if constexpr (RowWithKey<Row>)
            return !(one.key() < other.key()) && !(other.key() < one.key());
        else
            return true;
    }

    auto removeUnwanted(const std::vector<Row>& wanted) {
        const auto kept = keysOf(wanted);
        if constexpr (RowWithKey<Row>)
            for (std::size_t end = m_rows.size(); end > 0;) {
                std::size_t begin = end;
                while (begin > 0 && isNew(kept, m_rows[begin - 1], begin - 1)) --begin;
                remove(begin, end);
                end = begin == end ? end - 1 : begin;
            }
        return keysOf(m_rows);
    }
    void remove(std::size_t begin, std::size_t end) {
        if (begin >= end) return;
        beginRemoveRows({}, static_cast<int>(begin), static_cast<int>(end) - 1);
        m_rows.erase(m_rows.begin() + static_cast<std::ptrdiff_t>(begin),
                     m_rows.begin() + static_cast<std::ptrdiff_t>(end));
        endRemoveRows();
    }
    void insert(std::vector<Row>& from, std::size_t begin, std::size_t end) {
        beginInsertRows({}, static_cast<int>(begin), static_cast<int>(end) - 1);
        m_rows.insert(m_rows.begin() + static_cast<std::ptrdiff_t>(begin),
                      std::make_move_iterator(from.begin() + static_cast<std::ptrdiff_t>(begin)),
                      std::make_move_iterator(from.begin() + static_cast<std::ptrdiff_t>(end)));
        endInsertRows();
    }
    // Moves the matching row to position `at` and updates its values.
    void put(Row row, std::size_t at) {
        const auto place = m_rows.begin() + static_cast<std::ptrdiff_t>(at);
        const auto found = std::find_if(place, m_rows.end(), [&](const Row& each) { return isSame(each, row); });
        Q_ASSERT_X(found != m_rows.end(), "RowModel", "two rows have the same key");
        const int from = static_cast<int>(found - m_rows.begin()), to = static_cast<int>(at);
        if (from != to) {
            beginMoveRows({}, from, from, {}, to);
            std::rotate(place, found, found + 1);
            endMoveRows();
        }
        if (m_rows[at] == row) return;
        std::swap(m_rows[at], row);
        emit dataChanged(index(to), index(to), changedRoles(Row::staticMetaObject, &row, &m_rows[at]));
    }

    std::vector<Row> m_rows;
};

}  // namespace raftarium::gui
