// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KubernetesManifest turns stored objects into YAML that `kubectl apply` accepts: without the fields that the server
// assigns, and with each object after those that it may depend on.
#pragma once

#include "cluster/common/base/result.h"

#include <functional>
#include <map>
#include <set>

namespace raftarium::inspect {

// ObjectFate helps to decide whether a Job or a Pod has finished, although the exported version does not say so.
struct ObjectFate {
    std::string_view laterValue{};  // the last version, if it is another one
    bool isDoubtful = false;        // the exported version may have been replaced already
};

class KubernetesManifest {
public:
    // A controller recreates the objects that it owns, so they are skipped unless `includeOwned` is set.
    explicit KubernetesManifest(bool includeOwned = false) : m_includeOwned(includeOwned) {}

    bool add(std::string_view key, std::string_view value,
             const ObjectFate& fate = {});  // returns false if it skips the value
    base::Status write(const std::function<base::Status(const std::string&)>& sink) const;
    std::vector<base::Text> notes() const;  // which keys were skipped or changed, and why

private:
    struct Note {
        base::Text reason;
        std::size_t count = 0;
        std::string firstKeys{};
    };
    static void addNote(std::vector<Note>& notes, base::Text reason, std::string_view key);

    bool m_includeOwned;
    std::map<std::pair<std::size_t, std::string>, std::string> m_documents;  // by rank and key
    std::vector<Note> m_notes;
    std::map<std::string, std::string> m_claimedVolumes;  // by the claim's key
    std::set<std::string> m_volumes;
};

}  // namespace raftarium::inspect
