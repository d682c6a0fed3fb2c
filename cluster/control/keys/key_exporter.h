// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyExporter writes keys as JSON lines that `raftariumctl keys import` reads, or as YAML for `kubectl apply`.
// A doubtful key has "certain":false and its "other_values" in JSON, and a comment in YAML.
// YAML also has a comment for each key that is left out for a doubtful or unknown value. JSON then ends with
// {"header":{"incomplete":true}}.
#pragma once

#include "cluster/control/plan/write_plan.h"
#include "cluster/inspect/history/change_set.h"
#include "cluster/inspect/values/kubernetes_manifest.h"

namespace raftarium::keys {

class KeyExporter {
public:
    enum class Format : std::uint8_t { json, yaml, yamlWithOwned };
    using Sink = std::function<base::Status(const std::string&)>;

    KeyExporter(Format format, Sink sink)
        : m_format(format), m_sink(std::move(sink)), m_manifest(format == Format::yamlWithOwned) {}

    base::Status add(std::string_view key, std::string_view value, std::int64_t lease);  // a value that is certain
    // Adds the change's recovered value, and returns the doubt about that value, if there is any.
    base::Result<std::optional<inspect::KeyDoubt>> add(const inspect::ChangeSet& set, const inspect::KeyChange& change);
    base::Status add(const control::WriteStep& step);  // its wanted value
    base::Status skipDoubtful(std::string_view key) { return writeOmission(key, "doubtful"); }
    base::Status finish(bool sourceIsIncomplete = false) const;

    std::size_t count() const { return m_count; }  // without the skipped keys
    // Returns why the file would mislead its reader. It is then kept only if the user insists.
    std::vector<base::Text> doubts() const;
    std::vector<base::Text> notes() const;  // they include the doubts

private:
    base::Status skipUnknown(std::string_view key);
    base::Status writeOmission(std::string_view key, const std::string& reason);
    void countTerminating(std::string_view recoveredValue);
    // Returns true unless the format leaves the key out.
    base::Result<bool> addKey(std::string_view key, std::string_view value, std::int64_t lease,
                              std::string_view laterValue, const std::optional<inspect::KeyDoubt>& doubt);

    base::Text withoutValueNote() const;
    base::Text maybeAbsentNote() const;
    std::vector<base::Text> doubtfulNotes() const;

    Format m_format;
    bool m_omitsKeys = false;
    Sink m_sink;
    inspect::KubernetesManifest m_manifest;
    std::size_t m_count = 0, m_withoutValue = 0, m_lastKnown = 0, m_terminating = 0, m_doubtful = 0, m_maybeAbsent = 0;
    std::vector<std::string> m_firstDoubtful, m_firstWithoutValue, m_firstMaybeAbsent;
};

}  // namespace raftarium::keys
