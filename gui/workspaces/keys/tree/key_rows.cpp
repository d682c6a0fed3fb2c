// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/tree/key_rows.h"

#include "cluster/control/client/etcd_client.h"
#include "gui/session/models/text/byte_text.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

KeyRows::KeyRows(QObject* parent) : QAbstractListModel(parent) {}

int KeyRows::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

const keys::KeyItem* KeyRows::item(int row) const {
    return row >= 0 && row < rowCount() ? &m_rows[static_cast<std::size_t>(row)]->item : nullptr;
}

std::string KeyRows::parentOf(int row) const {
    const Row& one = *m_rows[static_cast<std::size_t>(row)];
    return one.item.key.substr(0, one.parentSize);
}

std::size_t KeyRows::placeOf(const std::string& key, Kind kind) const {
    const auto place = std::lower_bound(m_rows.begin(), m_rows.end(), std::pair(std::string_view(key), kind),
                                        [](const std::unique_ptr<Row>& row, const auto& wanted) {
                                            return std::pair(std::string_view(row->item.key), row->kind) < wanted;
                                        });
    return static_cast<std::size_t>(place - m_rows.begin());
}

int KeyRows::find(const std::string& key, Kind kind) const {
    const std::size_t place = placeOf(key, kind);
    const bool there = place < m_rows.size() && m_rows[place]->kind == kind && m_rows[place]->item.key == key;
    return there ? static_cast<int>(place) : -1;
}

int KeyRows::rowOf(const std::string& key) const { return find(key, Key); }

void KeyRows::insert(std::size_t place, Rows rows) {
    if (rows.empty()) return;
    beginInsertRows({}, static_cast<int>(place), static_cast<int>(place + rows.size()) - 1);
    m_rows.insert(m_rows.begin() + static_cast<std::ptrdiff_t>(place), std::make_move_iterator(rows.begin()),
                  std::make_move_iterator(rows.end()));
    endInsertRows();
}

void KeyRows::remove(std::size_t first, std::size_t behind) {
    if (first >= behind) return;
    beginRemoveRows({}, static_cast<int>(first), static_cast<int>(behind) - 1);
    m_rows.erase(m_rows.begin() + static_cast<std::ptrdiff_t>(first),
                 m_rows.begin() + static_cast<std::ptrdiff_t>(behind));
    endRemoveRows();
}

void KeyRows::begin(std::string prefix, std::optional<std::string> needle) {
    beginResetModel();
    m_rows.clear();
    m_unread.clear();
    m_prefix = std::move(prefix);
    m_needle = std::move(needle);
    m_total = m_totalAt = 0;
    m_totalCounted = true;
    endResetModel();
}

void KeyRows::take(const std::string& parent, const keys::KeyPage& page) {
    const auto unread = m_unread.find(parent);
    const int more = unread == m_unread.end() ? -1 : find(unread->second, More);
    int depth = 0;
    if (more >= 0) {
        depth = m_rows[static_cast<std::size_t>(more)]->depth;
        remove(static_cast<std::size_t>(more), static_cast<std::size_t>(more) + 1);
    }
    if (parent == m_prefix && unread == m_unread.end()) {
        m_total = page.keys;
        m_totalCounted = page.keys != keys::kUncounted;
        m_totalAt = page.revision;
    }
    Rows rows;
    for (const keys::KeyItem& item : page.items) {
        auto row = std::make_unique<Row>();
        row->kind = item.branch ? Branch : Key;
        row->item = item;
        row->depth = depth;
        row->parentSize = parent.size();
        row->countedAt = page.revision;
        row->counted = item.keys != keys::kUncounted;
        rows.push_back(std::move(row));
    }
    if (page.next.empty()) {
        m_unread.erase(parent);
    } else {
        m_unread[parent] = page.next;
        auto rest = std::make_unique<Row>();
        rest->kind = More;
        rest->item.key = page.next;
        rest->depth = depth;
        rest->parentSize = parent.size();
        rows.push_back(std::move(rest));
    }
    if (!rows.empty()) {
        const std::size_t place = placeOf(rows.front()->item.key, rows.front()->kind);
        insert(place, std::move(rows));
    }
}

void KeyRows::adopt(KeyRows& other) {
    const auto before = [](const Row& a, const Row& b) {
        return std::pair(std::string_view(a.item.key), a.kind) < std::pair(std::string_view(b.item.key), b.kind);
    };
    std::size_t at = 0;  // rows before it are as they should be
    for (std::size_t next = 0; next < other.m_rows.size();) {
        std::size_t behind = at;
        while (behind < m_rows.size() && before(*m_rows[behind], *other.m_rows[next])) ++behind;
        remove(at, behind);
        Rows made;
        while (next < other.m_rows.size() && (at == m_rows.size() || before(*other.m_rows[next], *m_rows[at])))
            made.push_back(std::move(other.m_rows[next++]));
        const std::size_t count = made.size();
        insert(at, std::move(made));
        at += count;
        if (next == other.m_rows.size() || at == m_rows.size() || before(*m_rows[at], *other.m_rows[next])) continue;
        Row& old = *m_rows[at];
        Row& now = *other.m_rows[next++];
        if (now.item.modified == old.item.modified) {
            now.beginning = std::move(old.beginning);
            now.valueSize = old.valueSize;
            now.item.lease = old.item.lease;
            now.later = old.later;
        }
        if (!now.counted) now.item.keys = old.item.keys;  // so that the count does not flicker
        old = std::move(now);
        touched(static_cast<int>(at++));
    }
    remove(at, m_rows.size());
    if (other.m_totalCounted || m_prefix != other.m_prefix || m_totalAt == 0) m_total = other.m_total;
    m_totalCounted = other.m_totalCounted;
    m_prefix = other.m_prefix;
    m_needle = other.m_needle;
    m_unread = other.m_unread;
    m_totalAt = other.m_totalAt;
    for (const control::KeySet& set : m_choice.sets())
        if (const int row = find(set.key, set.prefix ? Branch : Key); row >= 0)
            recountChosen(*item(row), item(row)->keys);
}

std::string KeyRows::unreadFrom(const std::string& parent) const {
    const auto level = m_unread.find(parent);
    return level == m_unread.end() ? std::string() : level->second;
}

std::size_t KeyRows::rowsOf(const std::string& parent) const {
    return static_cast<std::size_t>(std::count_if(m_rows.begin(), m_rows.end(), [&](const std::unique_ptr<Row>& row) {
        return row->parentSize == parent.size() && row->item.key.starts_with(parent);
    }));
}

void KeyRows::open(int row) {
    Row& branch = *m_rows[static_cast<std::size_t>(row)];
    if (branch.kind != Branch || branch.open) return;
    branch.open = true;
    touched(row);
    auto rest = std::make_unique<Row>();
    rest->kind = More;
    rest->item.key = branch.item.key;
    rest->depth = branch.depth + 1;
    rest->parentSize = branch.item.key.size();
    m_unread[branch.item.key] = branch.item.key;
    Rows rows;
    rows.push_back(std::move(rest));
    insert(static_cast<std::size_t>(row) + 1, std::move(rows));
}

void KeyRows::close(int row) {
    Row& branch = *m_rows[static_cast<std::size_t>(row)];
    if (branch.kind != Branch || !branch.open) return;
    branch.open = false;
    touched(row);
    std::size_t behind = static_cast<std::size_t>(row) + 1;
    while (behind < m_rows.size() && m_rows[behind]->depth > branch.depth) ++behind;
    std::erase_if(m_unread, [&](const auto& level) { return level.first.starts_with(branch.item.key); });
    remove(static_cast<std::size_t>(row) + 1, behind);
}

void KeyRows::take(const keys::KeyDetail& detail) {
    const int row = find(detail.key, detail.branch ? Branch : Key);
    if (row < 0) return;
    Row& target = *m_rows[static_cast<std::size_t>(row)];
    target.detailed = true;
    if (target.kind == Key && detail.modified < target.item.modified) return;  // a newer version has arrived
    target.beginning = detail.beginning;
    target.valueSize = detail.valueSize;
    target.item.lease = detail.lease;
    target.later = detail.later;
    touched(row);
}

std::vector<std::string> KeyRows::uncountedBranches() const {
    std::vector<std::string> branches;
    for (const auto& row : m_rows)
        if (!row->counted) branches.push_back(row->item.key);
    if (!m_totalCounted) branches.push_back(m_prefix);
    return branches;
}

void KeyRows::setCount(const std::string& branch, std::int64_t keys) {
    if (branch == m_prefix) {
        m_total = keys;
        m_totalCounted = true;
    } else if (const int row = find(branch, Branch); row >= 0) {
        Row& target = *m_rows[static_cast<std::size_t>(row)];
        target.item.keys = keys;
        target.counted = true;
        recountChosen(target.item, keys);
        touched(row);
    }
}

void KeyRows::forgetLater() {
    for (const auto& row : m_rows) {
        row->later = keys::LaterChange::none;
        row->detailed = false;
    }
    if (!m_rows.empty()) emit dataChanged(index(0), index(rowCount() - 1), {LaterRole, LaterUnknownRole, DoubtfulRole});
}

std::vector<std::string> KeyRows::openBranches() const {
    std::vector<std::string> out;
    for (const auto& row : m_rows)
        if (row->kind == Branch && row->open) out.push_back(row->item.key);
    return out;
}

void KeyRows::toggleChosen(int row) {
    const keys::KeyItem* const one = item(row);
    if (!one || kind(row) == More) return;
    m_choice.toggle(one->key, one->branch, one->keys);
    emit dataChanged(index(0), index(rowCount() - 1), {ChosenRole, PartlyRole});
    emit choiceChanged();
}

void KeyRows::clearChosen() {
    if (m_choice.empty()) return;
    m_choice.clear();
    if (!m_rows.empty()) emit dataChanged(index(0), index(rowCount() - 1), {ChosenRole, PartlyRole});
    emit choiceChanged();
}

}  // namespace raftarium::gui
