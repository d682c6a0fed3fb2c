// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/overview/ranked_tree.h"

#include "gui/kit/canvas/size_text.h"
#include "gui/workspaces/keys/overview/store_overview.h"

namespace raftarium::gui {

struct RankedTree::Builder {
    static constexpr std::size_t kRowsPerLevel = 100;
    using Visitor = std::function<void(std::string_view name, bool branch, const inspect::Usage&)>;

    std::uint64_t weightOf(const inspect::Usage& usage) const {
        return order == Size ? usage.bytes() : order == Writes ? usage.writes : usage.keys;
    }

    void visitChildren(const std::string& prefix, const Visitor& visit) const {
        if (order != Changes)
            return history->visitChildren(prefix, [&](std::string_view name, bool branch, auto keys) {
                if (const inspect::Usage usage = history->usage(keys); usage.bytes() > 0) visit(name, branch, usage);
            });
        const auto keyOf = [this](std::uint32_t position) { return listing->set->changes[position].key; };
        const auto& all = listing->matching;
        for (auto first = std::ranges::lower_bound(all, prefix, {}, keyOf);
             first != all.end() && keyOf(*first).starts_with(prefix);) {
            const std::size_t slash = keyOf(*first).find('/', prefix.size());
            const bool branch = slash != std::string_view::npos;
            const std::string_view name = keyOf(*first).substr(0, branch ? slash + 1 : slash);
            const auto end =
                branch ? std::partition_point(first, all.end(),
                                              [&](std::uint32_t each) { return keyOf(each).starts_with(name); })
                       : first + 1;
            visit(name, branch, {static_cast<std::uint64_t>(end - first)});
            first = end;
        }
    }

    void addLevel(const std::string& prefix, int depth, std::vector<UsageRow>& rows) const {
        std::vector<inspect::UsageItem> top;
        std::uint64_t children = 0, branches = 0;
        visitChildren(prefix, [&](std::string_view name, bool branch, const inspect::Usage& usage) {
            ++children;
            branches += branch ? 1 : 0;
            const auto place = std::ranges::partition_point(
                top, [&](const auto& each) { return weightOf(each.usage) >= weightOf(usage); });
            if (place != top.end() || top.size() < kRowsPerLevel) top.insert(place, {std::string(name), branch, usage});
            if (top.size() > kRowsPerLevel) top.pop_back();
        });
        for (const inspect::UsageItem& item : top) {
            UsageRow& row = rows.emplace_back(usageRow(item, prefix.size()));
            const auto chosen = open.find(item.name);
            row.depth = depth;
            row.open = item.branch && (chosen != open.end() ? chosen->second : branches == 1 && depth < 2);
            if (row.open) addLevel(item.name, depth + 1, rows);
        }
        if (children > top.size())
            rows.push_back({.name = RankedTree::tr("%1 more").arg(countText(children - top.size())), .depth = depth});
    }

    Order order;
    inspect::SharedHistory history;
    std::shared_ptr<const inspect::ChangeListing> listing;
    std::map<std::string, bool> open;
};

RankedTree::RankedTree(QObject* parent) : HistoryModel(parent) {
    connect(this, &RankedTree::orderChanged, this, &RankedTree::queryChanged);
}

void RankedTree::setChanges(ChangeList* changes) {
    if (m_changes) m_changes->disconnect(this);
    m_changes = changes;
    if (changes) connect(changes, &ChangeList::changed, this, &RankedTree::queryChanged);
    emit orderChanged();
}

void RankedTree::setOpen(const QByteArray& branch, bool open) {
    m_open[branch.toStdString()] = open;
    emit queryChanged();
}

void RankedTree::compute() {
    if (!history() || !m_changes) return m_rows.show({});
    m_task.run(
        this,
        [builder = Builder{m_order, history(), m_changes->listing(), m_open}] {
            std::vector<UsageRow> rows;
            builder.addLevel({}, 0, rows);
            return rows;
        },
        [this](std::vector<UsageRow> rows) { m_rows.show(std::move(rows)); });
}

}  // namespace raftarium::gui
