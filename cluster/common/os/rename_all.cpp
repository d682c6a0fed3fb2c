// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/os/rename_all.h"

#include <filesystem>

namespace raftarium::os {

base::Status renameAll(const std::vector<Rename>& renames, const std::function<base::Status()>& commit) {
    std::error_code error;
    auto next = renames.begin();
    for (; next != renames.end(); ++next) {
        std::filesystem::rename(next->from, next->to, error);
        if (error) break;
    }
    const base::Status status = error ? base::Error{base::Errc::ioError, "cannot rename " + next->from + " to " +
                                                                             next->to + ": " + error.message()}
                                      : commit();
    if (status) return {};
    base::Error failure = status.error();
    while (next != renames.begin()) {
        --next;
        std::filesystem::rename(next->to, next->from, error);
        if (error)
            failure = {failure.code, failure.text + "; rename " + next->to + " back to " + next->from + " yourself"};
    }
    return failure;
}

}  // namespace raftarium::os
