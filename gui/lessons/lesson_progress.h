// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the app remembers of lessons from one run to the next: which were taken to their end, and where one was left,
// with the answers given until then. A stored value that cannot be read counts as not stored. GUI thread.
#pragma once

#include "cluster/lesson/run.h"

#include <QSettings>
#include <QString>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::gui {

class LessonProgress {
public:
    static constexpr int kStepsMost = 999;

    struct Place {
        bool done = false;                  // it was taken to its end once
        int step = 0;                       // where to go on, from 1; 0: from the beginning
        std::vector<lesson::Answer> marks;  // of the questions before, in their order: chosen, before and after alone
    };

    // null: nothing is remembered after this.
    explicit LessonProgress(std::unique_ptr<QSettings> store = nullptr) : m_store(std::move(store)) {}

    Place of(const std::string& name) const;
    void keep(const std::string& name, Place place);

    bool fewerStops() const { return flag("fewerStops"); }  // LessonPlayer::fewerStops
    void setFewerStops(bool on) { setFlag("fewerStops", on); }
    // Somebody who opened the app for the first time was offered the first lesson, and has answered.
    bool offered() const { return !m_store || flag("offered"); }
    void setOffered() { setFlag("offered", true); }

private:
    bool flag(const char* key) const;
    void setFlag(const char* key, bool on);

    std::unique_ptr<QSettings> m_store;
    std::map<std::string, Place> m_places;  // kept since the start
};

}  // namespace raftarium::gui
