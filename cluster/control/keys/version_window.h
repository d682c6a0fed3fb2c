// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read the part of a key's history that has a given revision, however many versions the key has.
#pragma once

#include "cluster/control/keys/key_reader.h"

namespace raftarium::keys {

// Returns true if the list shows the key's state at this revision, or now if that is 0.
bool covers(const client::KeyPast& past, std::int64_t revision);

struct WindowQuery {
    std::string key;
    std::int64_t revision = 0;               // 0 for the latest
    std::size_t maxLatest = 0;               // this many of the newest changes are listed if they include `revision`
    std::size_t maxAround = 0;               // otherwise, this many around it
    std::int64_t scanFrom = 0;               // see KeyReader::history(); 0 for the default
    std::optional<client::KeyPast> known{};  // from an earlier call
};

struct VersionWindow {
    std::optional<StoredHistory> history{};  // nothing if `known` is still right
    client::KeyValue latest{};               // without its value; the version is 0 if the key does not exist
    std::int64_t storeRevision = 0;
};

// If no version at or before the revision is found, this returns the newest changes, which then do not cover it.
base::Result<VersionWindow> readVersionWindow(const KeyReader& reader, WindowQuery query);
// Returns only the version at the revision and the one before it, which takes at most two requests. It is empty on
// errors.
client::KeyPast readVersionPair(const KeyReader& reader, const std::string& key, std::int64_t revision);

}  // namespace raftarium::keys
