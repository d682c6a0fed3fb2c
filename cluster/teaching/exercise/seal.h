// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A seal is the last record of an exercise recording. It names the student and the exercise, and holds a digest of all
// earlier records, which reveals a file that was edited, truncated or spliced. It is not a signature, because the
// student's machine has everything that is needed to compute it.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/observe/event.h"
#include "cluster/teaching/exercise/input_file.h"

#include <string>
#include <vector>

namespace raftarium::exercise {

// A Turn is a move of a puzzle that was not taken back. The goals are checked at its end.
struct Turn {
    std::string move;
    observe::TimeNs endNs = 0;
};

struct Seal {
    std::string exercise, fingerprint, student;
    observe::TimeNs startNs = 0;  // when the preparation finished
    bool scripted = false;        // a solution or mistake from the exercise file was played
    std::string goalsDigest;      // empty in recordings made by older versions
    std::vector<Turn> turns{};
};

// Appends the seal to a finished recording.
base::Status addSeal(const std::string& recording, const Seal& seal);
// Replaces a private recording with a submission, which follows the umask.
base::Status sealInPlace(const std::string& recording, const Seal& seal);
// Copies a recording that may still be growing or was cut off, and seals the copy unless it has a seal already. A file
// at `destination` is replaced only on success.
base::Status saveSealedCopy(const std::string& recording, const Seal& seal, const std::string& destination);
// Fails with Errc::notFound if there is no seal, and with Errc::corruption if the file is damaged or was modified.
base::Result<Seal> readSeal(const InputFile& recording);

}  // namespace raftarium::exercise
