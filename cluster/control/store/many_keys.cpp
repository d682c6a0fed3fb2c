// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Actions on many keys. They read at the leader without a quorum, and each transaction checks what was read.
#include "cluster/control/store/many_keys.h"

#include "cluster/control/progress.h"
#include "cluster/control/store/import_keys.h"
#include "cluster/control/store/key_spans.h"
#include "cluster/control/store/servers.h"
#include "cluster/control/store/store_actions.h"

#include <map>

namespace raftarium::control {
namespace {

constexpr std::int64_t kKeysAPage = 5000;
constexpr std::size_t kSpansATransaction = 100;

using ChangedAt = std::map<std::string, std::int64_t>;  // by key: the revision of its last change

// The keys of the sets as they were at `revision`; 0: as they are.
base::Result<ChangedAt> readKeys(client::EtcdClient& client, const std::vector<KeySet>& sets, std::int64_t revision) {
    ChangedAt out;
    for (const client::KeySpan& span : spansOf(sets)) {
        std::string from = span.key;
        client::RangeOptions options;
        options.rangeEnd = span.rangeEnd;
        options.limit = kKeysAPage;
        options.revision = revision;
        options.serializable = options.keysOnly = true;
        while (true) {
            const auto page = client.range(from, options);
            if (!page) return page.error();
            for (const client::KeyValue& kv : page->kvs) out[kv.key] = kv.modRevision;
            if (!tellProgress(0, 0))
                return base::sayError(base::Errc::aborted,
                                      {RAFTARIUM_TEXT("Control", "stopped before anything was written"), {}});
            if (!page->more || page->kvs.empty()) break;
            from = page->kvs.back().key + '\0';
            options.revision = revision != 0 ? revision : page->header.revision;  // all pages are of one
        }
    }
    return out;
}

base::Error changedSince(const std::string& key, std::int64_t changed, std::int64_t since) {
    return base::sayError(base::Errc::aborted,
                          {RAFTARIUM_TEXT("Control",
                                          "nothing was written because {0} has changed since revision {2} (at revision "
                                          "{1}). Review the key and try again"),
                           {key, changed, since}});
}

}  // namespace

base::Result<std::vector<client::KeyWrite>> planPutBack(client::EtcdClient& client, const PutBackKeys& action) {
    const auto then = readKeys(client, action.keys, action.revision);
    if (!then) return then.error();
    const auto now = readKeys(client, action.keys, 0);
    if (!now) return now.error();

    std::vector<client::KeyWrite> changes;  // values are read when they are written
    for (const auto& [key, changed] : *then) {
        const auto present = now->find(key);
        if (present == now->end())
            changes.push_back({key, std::string(), 0, false});
        else if (present->second != changed)
            changes.push_back({key, std::string(), present->second, true});
    }
    for (const auto& [key, changed] : *now)
        if (!then->contains(key)) changes.push_back({key, std::nullopt, changed, false});
    for (const client::KeyWrite& change : changes)
        if (action.unchangedSince != 0 && *change.modRevision > action.unchangedSince)
            return changedSince(change.key, *change.modRevision, action.unchangedSince);
    return changes;
}

StoreActions::Outcome StoreActions::perform(const PutBackKeys& action) const {
    if (action.revision <= 0)
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "specify which revision to restore, as in {0}"), {"--revision 33"}});
    const auto servers = storeServers(m_status, m_access);
    if (!servers) return servers.error();
    const auto client = m_access.etcd(*servers);
    auto changes = planPutBack(*client, action);
    if (!changes) return changes.error();

    client::KeyWriter writer(*servers);
    const std::size_t all = changes->size();
    for (client::KeyWrite& change : *changes) {
        if (!tellProgress(static_cast<std::int64_t>(writer.written()), static_cast<std::int64_t>(all)))
            return stoppedByHand(writer, all);
        if (change.value) {
            client::RangeOptions at;
            at.revision = action.revision;
            at.serializable = true;
            auto old = client->range(change.key, at);
            if (!old) return stoppedAt(writer, all, old.error());
            if (old->kvs.empty()) continue;
            change.value = std::move(old->kvs.front().value);
        }
        if (const auto added = writer.add(std::move(change)); !added) return stoppedAt(writer, all, added.error());
    }
    if (const auto finished = writer.finish(); !finished) return stoppedAt(writer, all, finished.error());
    ActionOutcome outcome;
    outcome.revision = writer.revision();
    outcome.keys = static_cast<std::int64_t>(writer.written());
    return outcome;
}

StoreActions::Outcome StoreActions::perform(const DeleteKeys& action) const {
    const std::vector<client::KeySpan> spans = spansOf(action.keys);
    if (spans.empty())
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Control", "no keys were specified: list the keys to delete"), {}});
    if (spans.size() > kSpansATransaction)
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Control",
                                              "cannot delete {0} keys and prefixes at once (the limit is {1} per "
                                              "transaction): select a prefix or fewer keys"),
                               {spans.size(), kSpansATransaction}});
    const auto servers = storeServers(m_status, m_access);
    if (!servers) return servers.error();
    const auto deleted = client::deleteSpans(*servers, spans, action.unchangedSince);
    if (!deleted) return deleted.error();
    if (deleted->refused)
        return base::sayError(base::Errc::aborted,
                              {RAFTARIUM_TEXT("Control",
                                              "nothing was deleted because some of the keys have changed since "
                                              "revision {0}. Review the keys and try again"),
                               {action.unchangedSince}});
    ActionOutcome outcome;
    outcome.revision = deleted->revision;
    outcome.keys = deleted->keys;
    return outcome;
}

StoreActions::Outcome StoreActions::perform(const ImportKeys& action) const {
    const auto servers = storeServers(m_status, m_access);
    return servers ? importKeys(action.file, *servers, action.skipExisting) : Outcome(servers.error());
}

}  // namespace raftarium::control
