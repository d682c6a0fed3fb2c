// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers run programs for the user (`watch … -- PROGRAM`, `lock … PROGRAM`) and handle the signals that stop a
// command.
#pragma once

#include "cluster/common/base/result.h"

#include <stop_token>
#include <string>
#include <thread>
#include <vector>

namespace raftarium::tools {

struct ProgramEnd {
    int code = 0;  // as in a shell: 128 plus the signal number if it was killed
    int signal = 0;
};
// Runs the program and waits for it. `variables` ("NAME=value") are added to its environment. Fails if it cannot be
// started.
base::Result<ProgramEnd> runProgram(const std::vector<std::string>& program, const std::vector<std::string>& variables);

// While this object exists, Ctrl-C and SIGTERM request a stop instead of ending the process. Create it before any
// thread.
class Interrupt {
public:
    Interrupt();
    ~Interrupt();
    Interrupt(const Interrupt&) = delete;
    Interrupt& operator=(const Interrupt&) = delete;
    std::stop_token token() const { return m_asked.get_token(); }

private:
    std::stop_source m_asked;
    std::thread m_waiting;
};

// Waits until a stop is requested on either token.
void awaitEither(const std::stop_token& one, const std::stop_token& other);

}  // namespace raftarium::tools
