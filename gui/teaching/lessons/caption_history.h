// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CaptionHistory holds the captions that a lesson has shown, and tracks which one is on screen when the user goes back.
#pragma once

#include "cluster/teaching/lesson/run.h"

#include <QStringList>

#include <map>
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
        std::size_t step = 0;
    };

    // A Moment is what the stage showed for the caption of one step. A review question can replay it.
    struct Moment : Entry {
        lesson::View selection{};
        std::string disc{};
    };

    // Adds the caption or announcement that the run has just reached.
    void add(const lesson::Run& run, observe::TimeNs startNs, observe::TimeNs endNs, const std::string& disc);
    const Moment* momentOf(std::size_t step) const;
    // Arranges for the next caption to be appended to the latest one, if both are plain captions and fit together.
    bool mergeWithNext(const lesson::Run& run);
    bool merging() const { return m_merging; }

    const Entry* shown() const { return m_entries.empty() ? nullptr : &m_entries[m_entries.size() - 1 - m_stepsBack]; }
    bool reviewing() const { return m_stepsBack > 0 || m_leftPrompt; }  // an earlier caption is shown
    // A prompt is a question, a task or an error. It comes after the latest caption, so going back from it leads there.
    bool canGoBack(bool atPrompt) const { return m_entries.size() >= m_stepsBack + (atPrompt ? 1 : 2); }
    void goBack(bool atPrompt);
    void goForward();

    // The header values that the captions have introduced (see lesson::Step::header).
    const QStringList& mentionedValues() const { return m_mentioned; }

private:
    std::vector<Entry> m_entries;
    std::map<std::size_t, Moment> m_moments;  // by step; they are never merged
    std::size_t m_stepsBack = 0;
    bool m_leftPrompt = false;  // going forward from the latest caption returns to a prompt
    bool m_merging = false;
    QStringList m_mentioned;
};

}  // namespace raftarium::gui
