// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/laboratory/find_schedule.h"

#include "cluster/control/text_blocks.h"
#include "cluster/teaching/schedule/library.h"
#include "cluster/teaching/schedule/schedule_file.h"

namespace raftarium::laboratory {

base::Result<schedule::Schedule> findSchedule(const std::string& wanted) {
    if (yaml::meansFile(wanted)) {
        const auto text = control::readText(wanted, archive::FileUse::schedule);
        if (!text) return base::Error{base::Errc::notFound, "cannot load the schedule: " + text.error().text};
        const std::string file = wanted.substr(wanted.rfind('/') + 1);
        return schedule::parseSchedule(*text, wanted, file.substr(0, file.rfind('.')));
    }
    if (const schedule::Schedule* found = schedule::builtInSchedule(wanted)) return *found;
    if (auto checked = archive::checkFileKind(wanted, archive::FileUse::schedule); !checked) return checked.error();
    std::string names;
    for (const schedule::Schedule& one : schedule::schedules()) names += (names.empty() ? "" : ", ") + one.name;
    return base::Error{base::Errc::notFound, "unknown schedule \"" + wanted + "\"; choose one of " + names +
                                                 ", or give a file path such as ./mine.yaml"};
}

}  // namespace raftarium::laboratory
