// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreScript produces the telemetry of one node's store for a sequence of operations. It keeps every change, so it can
// also say what the right answer is.
#pragma once

#include "cluster/observe/storage/store_model.h"

#include <algorithm>
#include <map>

namespace raftarium::test {

class StoreScript {
public:
    struct Write {
        std::string key;
        std::optional<std::string> value;  // unset for a delete
        std::int64_t lease = 0;
    };

    explicit StoreScript(std::int64_t firstRevision = 1) : revision(firstRevision) {
        add(observe::Shared(fullState()));
    }

    observe::FullState fullState() const {
        observe::FullState full;
        full.name = "n1";
        full.role = observe::Role::leader;
        full.term = 2;
        full.leader = 1;
        full.revision = revision;
        full.compactRevision = compacted;
        return full;
    }
    void add(observe::EventKind kind) { events.push_back({nowNs += stepNs, 1, events.size() + 1, std::move(kind)}); }

    void write(const std::vector<Write>& writes) {
        ++revision;
        std::int64_t sub = 0;
        for (const Write& each : writes) {
            const observe::KeyChanged* before = at(each.key, revision);
            observe::KeyChanged change;
            change.main = revision;
            change.sub = sub++;
            change.key = base::Bytes(each.key);
            change.deleted = !each.value;
            if (each.value) {
                change.value = base::Bytes(each.value->substr(0, 128));
                change.valueSize = static_cast<std::uint32_t>(each.value->size());
                change.version = before ? before->version + 1 : 1;
                change.createRevision = before ? before->createRevision : revision;
                change.lease = each.lease;
            }
            changes[each.key].push_back(change);
            add(change);
        }
        add(observe::Applied{0, 0, revision});
    }
    void put(const std::string& key, const std::string& value) { write({{key, value}}); }
    void remove(const std::string& key) { write({{key, std::nullopt}}); }
    void fill(const std::string& prefix, int keys, const std::string& value = "v") {
        for (int i = 1; i <= keys; ++i) put(prefix + std::to_string(i), value);
    }
    void compact(std::int64_t to) {
        compacted = to;
        add(observe::Compacted{to, false, 0});
        add(observe::Compacted{to, true, 0});
    }
    void get(const std::string& key, std::int64_t requested = 0) {
        observe::KeyRead read;
        read.key = base::Bytes(key);
        read.requestedRevision = requested;
        read.revision = revision;
        read.outcome = observe::ReadOutcome::absent;
        if (requested > revision) {
            read.outcome = observe::ReadOutcome::future;
        } else if (requested > 0 && requested < compacted) {
            read.outcome = observe::ReadOutcome::compacted;
        } else if (const observe::KeyChanged* found = at(key, requested > 0 ? requested : revision)) {
            read.outcome = observe::ReadOutcome::found;
            read.main = found->main;
            read.sub = found->sub;
            read.value = found->value;
            read.valueSize = found->valueSize;
            read.count = 1;
        }
        add(read);
    }

    // Returns null if the key did not exist at that revision.
    const observe::KeyChanged* at(const std::string& key, std::int64_t when) const {
        const auto history = changes.find(key);
        if (history == changes.end()) return nullptr;
        const auto found = std::find_if(history->second.rbegin(), history->second.rend(),
                                        [when](const auto& each) { return each.main <= when; });
        return found == history->second.rend() || found->deleted ? nullptr : &*found;
    }

    std::vector<observe::Event> events;
    std::map<std::string, std::vector<observe::KeyChanged>> changes;
    std::int64_t revision = 1, compacted = 0;
    observe::TimeNs nowNs = 0, stepNs = 500'000'000;
};

}  // namespace raftarium::test
