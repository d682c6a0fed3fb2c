// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_content.h"
#include "gui/views/store/store_style.h"
#include "gui/views/store/store_text.h"

#include <charconv>
#include <map>
#include <set>

namespace raftarium::gui::storeview {
namespace {

constexpr std::string_view kKeysFold = "store-keys:";
constexpr std::string_view kRevisionsFold = "store-revisions:";
constexpr std::int64_t kMinKeysToFold = 5;

struct KnownKey {
    const observe::StoreRow* newest = nullptr;
    int priority = 0;  // 0 comes first
};

bool isUnfolded(const ViewInput& input, std::string_view prefix) {
    const auto& unfolded = input.options.unfolded;
    return std::find(unfolded.begin(), unfolded.end(), std::string(kKeysFold).append(prefix)) != unfolded.end();
}

// Returns the keys in order of importance. A large prefix shows two examples, unless the step names its keys.
std::vector<KnownKey> rankKeys(const ViewInput& input, const Scene& scene) {
    constexpr int kFolded = 4;
    std::map<observe::RevisionRef, KnownKey> byAge;
    for (const observe::StoreRow& row : scene.model.store.rows)
        if (scene.shows(row)) byAge[row.firstSeen].newest = &row;
    std::map<std::string_view, std::int64_t> total, seen;
    for (const auto& [age, key] : byAge) ++total[observe::keyPrefixOf(key.newest->key.view())];
    const std::int64_t examples = input.options.keys.empty() ? 2 : 0;
    std::vector<KnownKey> keys;
    for (auto& [age, key] : byAge) {
        const std::string_view prefix = observe::keyPrefixOf(key.newest->key.view());
        const bool folds = !prefix.empty() && total[prefix] >= kMinKeysToFold;
        key.priority = !folds ? 2 : seen[prefix]++ < examples ? 3 : kFolded;
        // An open fold must not hide the newest write.
        if (isUnfolded(input, folds ? prefix : std::string_view()))
            key.priority = key.newest == &scene.model.store.rows.back() ? 0 : 1;
        if (readLandsOn(scene, *key.newest)) key.priority = std::min(key.priority, folds ? 3 : 0);
        if (input.isSelected(key.newest->revision) || scene.isFound(*key.newest)) key.priority = 0;
        if (key.priority != kFolded) keys.push_back(key);
    }
    std::stable_sort(keys.begin(), keys.end(), [](const KnownKey& a, const KnownKey& b) {
        if (a.priority != b.priority) return a.priority < b.priority;
        // The latest changes come first. An open fold shows the other end, which was hidden.
        if (a.priority == 1) return a.newest->revision < b.newest->revision;
        return a.priority == 2 && a.newest->revision > b.newest->revision;
    });
    return keys;
}

// The other folds count only keys that exist. This one opens the history of deleted keys.
void addDeletedKeysFold(const Scene& scene, const std::vector<KeyRow>& shown, std::vector<KeyFold>& folds) {
    std::map<std::string_view, bool> deleted;
    for (const observe::StoreRow& row : scene.model.store.rows)
        if (scene.shows(row)) deleted[row.key.view()] = row.deleted;
    for (const auto& [key, isDeleted] : deleted) {
        if (!isDeleted || std::ranges::count(shown, key, &KeyRow::key) > 0) continue;
        const std::string_view prefix = observe::keyPrefixOf(key);
        const auto hasPrefix = [prefix](const auto& each) { return observe::keyPrefixOf(each.first) == prefix; };
        const bool byPrefix = std::ranges::count_if(deleted, hasPrefix) >= kMinKeysToFold;
        folds.push_back({std::string(kKeysFold).append(byPrefix ? prefix : std::string_view()),
                         QCoreApplication::translate("StoreView", "more deleted keys")});
        return;
    }
}

std::vector<KeyFold> foldsOf(const ViewInput& input, const Scene& scene, const std::vector<KeyRow>& shown) {
    constexpr std::size_t kMaxPrefixFolds = 2;
    const observe::StoreRows& store = scene.model.store;
    std::map<std::string_view, std::int64_t> liveShown;
    std::int64_t others = store.keys.value_or(0);
    for (const KeyRow& row : shown) {
        if (row.cells.empty() || row.cells.back().kind != Cell::Kind::value) continue;
        ++liveShown[observe::keyPrefixOf(row.key)];
        --others;
    }
    std::vector<KeyFold> folds;
    for (const observe::KeyPrefix& each : store.prefixes) {
        const std::int64_t hidden = each.keys - liveShown[each.prefix];
        // An open fold stays, so that it can be closed again.
        const bool folded = each.keys >= kMinKeysToFold && hidden > 0;
        if (!(folded || isUnfolded(input, each.prefix)) || folds.size() == kMaxPrefixFolds) continue;
        const QString prefix = keyText(each.prefix);
        folds.push_back(
            {std::string(kKeysFold) + each.prefix,
             store.prefixesExact
                 ? QCoreApplication::translate("StoreView", "%1 · %2 keys in all").arg(prefix, countText(each.keys))
                 : QCoreApplication::translate("StoreView", "%1 · more keys").arg(prefix)});
        others -= hidden;
    }
    if (store.keys && (others > 0 || isUnfolded(input, {})) && (store.prefixesExact || folds.empty()))
        folds.push_back({std::string(kKeysFold), QCoreApplication::translate("StoreView", "other keys: %1")
                                                     .arg(countText(static_cast<std::uint64_t>(others)))});
    else if (!store.keys && folds.empty())
        folds.push_back(
            {std::string(kKeysFold), QCoreApplication::translate("StoreView", "other keys: count not recorded")});
    if (folds.empty()) addDeletedKeysFold(scene, shown, folds);
    for (KeyFold& fold : folds)
        if (isUnfolded(input, std::string_view(fold.id).substr(kKeysFold.size())))
            fold.text = QCoreApplication::translate("StoreView", "%1 · click to go back").arg(fold.text);
    return folds;
}

std::vector<Column> columnsAround(const std::set<std::int64_t>& open) {
    std::vector<Column> columns;
    std::int64_t next = 1;
    for (const std::int64_t revision : open) {
        if (next < revision) columns.push_back({next, revision - 1});
        columns.push_back({revision, revision});
        next = revision + 1;
    }
    return columns;
}

// An opened fold is named after its last revision, and shows its last few revisions.
std::map<std::int64_t, std::string> unfoldedRevisions(const ViewInput& input) {
    std::map<std::int64_t, std::string> revisions;
    for (const std::string& fold : input.options.unfolded) {
        if (!fold.starts_with(kRevisionsFold)) continue;
        std::int64_t last = 0;
        std::from_chars(fold.data() + kRevisionsFold.size(), fold.data() + fold.size(), last);
        for (std::int64_t back = 0; back < 3 && last > back; ++back) revisions[last - back] = fold;
    }
    return revisions;
}

}  // namespace

Rows chooseRows(const ViewInput& input, const Scene& scene, std::size_t maxKeys) {
    std::vector<std::string_view> keys;
    const auto add = [&](std::string_view key) {
        if (keys.size() < maxKeys && std::find(keys.begin(), keys.end(), key) == keys.end()) keys.push_back(key);
    };
    for (const observe::Target& target : input.options.targets)
        for (const observe::StoreRow& row : scene.model.store.rows)
            if (const std::string key(row.key.view());
                target.kind == observe::TargetKind::key && (target.name == key || target.name.starts_with(key + " ")))
                add(row.key.view());
    if (!input.options.keys.empty()) add(input.options.keys.front());
    if (scene.read && scene.read->rangeEnd.empty()) add(scene.read->key.view());
    for (const std::string& key : input.options.keys) add(key);
    for (const KnownKey& key : rankKeys(input, scene)) add(key.newest->key.view());

    const auto& all = scene.model.store.rows;
    const auto firstSeen = [&all](std::string_view key) {
        const auto row =
            std::find_if(all.begin(), all.end(), [key](const auto& each) { return each.key.view() == key; });
        return row == all.end() ? observe::RevisionRef{observe::kStillCurrent, 0} : row->firstSeen;
    };
    std::stable_sort(keys.begin(), keys.end(), [&](auto a, auto b) { return firstSeen(a) < firstSeen(b); });
    Rows rows;
    for (const std::string_view key : keys) rows.keys.push_back(keyRowOf(scene, key));
    rows.folds = foldsOf(input, scene, rows.keys);
    return rows;
}

std::vector<Column> chooseColumns(const ViewInput& input, const Scene& scene, const Rows& rows,
                                  std::size_t maxColumns) {
    std::set<std::int64_t> open{scene.revision};
    const auto add = [&](std::int64_t revision, bool required = false) {
        if (revision < 1 || revision > scene.revision || !open.insert(revision).second) return;
        if (!required && columnsAround(open).size() > maxColumns) open.erase(revision);
    };
    add(scene.compacted, true);
    if (scene.read) {
        add(revisionRead(*scene.read), true);
        add(scene.read->main, true);
    }
    for (const observe::Subject& subject : input.selection)
        if (const auto* selected = std::get_if<observe::RevisionRef>(&subject)) add(selected->main);
    const auto unfolded = unfoldedRevisions(input);
    for (const auto& [revision, fold] : unfolded) add(revision);
    const auto& named = input.options.keys;
    for (const bool namedOnly : {true, false}) {
        std::set<std::int64_t, std::greater<>> changes;
        for (const KeyRow& row : rows.keys)
            if (!namedOnly || std::find(named.begin(), named.end(), row.key) != named.end())
                for (const Cell& cell : row.cells)
                    if (cell.row) changes.insert(cell.first);
        for (const std::int64_t revision : changes) add(revision);
    }
    if (scene.revision <= static_cast<std::int64_t>(maxColumns))
        for (std::int64_t revision = 1; revision < scene.revision; ++revision) add(revision);

    std::vector<Column> columns = columnsAround(open);
    for (Column& column : columns) {
        if (column.isFolded())
            column.fold = std::string(kRevisionsFold) + std::to_string(column.last);
        else if (const auto found = unfolded.find(column.first); found != unfolded.end())
            column.fold = found->second;
    }
    return columns;
}

}  // namespace raftarium::gui::storeview
