// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/schedule/library.h"

#include "cluster/common/base/check.h"
#include "cluster/teaching/schedule/schedule_file.h"

namespace raftarium::schedule {

const std::vector<Schedule>& schedules() {
    static const std::vector<Schedule> all = [] {
        std::vector<Schedule> out;
        for (const yaml::EmbeddedFile& one : embeddedFiles()) {
            auto read = parseSchedule(one.text, std::string(one.name) + ".yaml", one.name);
            RAFTARIUM_CHECK_MSG(read.ok(), read.error().text);
            out.push_back(std::move(*read));
        }
        return out;
    }();
    return all;
}

const Schedule* builtInSchedule(std::string_view name) {
    for (const Schedule& one : schedules())
        if (one.name == name) return &one;
    return nullptr;
}

}  // namespace raftarium::schedule
