// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CaptionHistory holds the captions that a lesson has shown, and tracks which one is on screen when the user goes back.
#pragma once

#include "cluster/lesson/run.h"

#include <QStringList>

#include <vector>

namespace raftarium::gui {

class CaptionHistory {
public:
    struct Entry {
        base::LocalizedText text;
        std::vector<base::LocalizedText> terms;
        observe::TimeNs startNs = 0;  // when the step began to act on the cluster; 0 if that part was hidden
        observe::TimeNs endNs = 0;    // when the caption appeared
        observe::ViewChoice view{};
    };

    // Adds the caption that the run has just reached.
    void add(const lesson::Run& run, observe::TimeNs startNs, observe::TimeNs endNs);
    // Arranges for the next caption to be appended to the latest one, if both are plain captions and fit together.
    bool mergeWithNext(const lesson::Run& run);
    bool merging() const { return m_merging; }

    const Entry* shown() const { return m_entries.empty() ? nullptr : &m_entries[m_entries.size() - 1 - m_stepsBack]; }
    bool reviewing() const { return m_stepsBack > 0; }  // an earlier caption is shown
    bool canGoBack() const { return m_entries.size() >= m_stepsBack + 2; }
    void goBack() { m_stepsBack += canGoBack() ? 1 : 0; }
    void goForward() { m_stepsBack -= reviewing() ? 1 : 0; }

    // Which header values the captions have mentioned: "term", "leader", "commit", "revision" and "lights".
    const QStringList& mentionedValues() const { return m_mentioned; }

private:
    void noteMentions(const base::LocalizedText& text);

    std::vector<Entry> m_entries;
    std::size_t m_stepsBack = 0;
    bool m_merging = false;
    QStringList m_mentioned;
};

}  // namespace raftarium::gui
