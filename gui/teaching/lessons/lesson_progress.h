// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonProgress stores which lessons were completed, and the step and answers of those that were left unfinished.
// A stored value that cannot be read is ignored. It is used on the GUI thread.
#pragma once

#include "cluster/teaching/lesson/progress.h"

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

    // Without a store, progress lasts only until the app quits.
    explicit LessonProgress(std::unique_ptr<QSettings> store = nullptr) : m_store(std::move(store)) {}

    lesson::Progress of(const std::string& name) const;
    void keep(const std::string& name, lesson::Progress progress);

    bool fewerStops() const { return flag("fewerStops"); }  // see LessonCatalog
    void setFewerStops(bool on) { setFlag("fewerStops", on); }
    // Whether the user has responded to the first-run offer of a lesson.
    bool offered() const { return !m_store || flag("offered"); }
    void setOffered() { setFlag("offered", true); }

private:
    bool flag(const char* key) const;
    void setFlag(const char* key, bool on);

    std::unique_ptr<QSettings> m_store;
    std::map<std::string, lesson::Progress> m_places;  // saved since the app started
};

}  // namespace raftarium::gui
