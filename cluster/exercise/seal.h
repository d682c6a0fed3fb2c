// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The last record of an exercise's recording: whose it is, of which exercise, and a digest of all before it. It shows
// a file that was changed, cut or put together afterwards. It is no signature: the student's machine has all that makes
// it.
#pragma once

#include "cluster/base/result.h"
#include "cluster/observe/event.h"

#include <string>

namespace raftarium::exercise {

struct Seal {
    std::string exercise, fingerprint, student;
    observe::TimeNs beganNs = 0;  // when the preparation was done
    bool scripted = false;        // a way of the exercise's own file was played
    std::string digest;           // filled by readSeal(); the same for copies of one recording
};

// Appends it to a recording that is complete.
base::Status addSeal(const std::string& recording, const Seal& seal);
// Errc::notFound: it has none. Errc::corruption: it does not fit, or the file is damaged.
base::Result<Seal> readSeal(const std::string& recording);

}  // namespace raftarium::exercise
