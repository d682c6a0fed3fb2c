// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// VirtualDisplay runs a private X server (TigerVNC) for as long as it exists. X clients need the cookie in
// authorityFile(), and the VNC server listens only on a Unix socket in a folder that only this user can open.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/supervisor/launcher.h"

#include <memory>
#include <string>
#include <vector>

namespace raftarium::vnc {

struct DisplayPrograms {
    std::string xvnc;
    std::string xsettingsd;  // notifies X clients when the scale changes
};

class VirtualDisplay {
public:
    // Returns once X clients can connect. An error includes the output of the program that failed.
    static base::Result<std::unique_ptr<VirtualDisplay>> start(const DisplayPrograms& programs);
    ~VirtualDisplay();

    const std::string& name() const { return m_name; }  // for DISPLAY
    const std::string& folder() const { return m_folder; }
    std::string authorityFile() const { return m_folder + "/authority"; }
    std::string vncSocket() const { return m_folder + "/vnc"; }

    // Sets the number of device pixels per logical pixel.
    base::Status setScale(double scale);

private:
    explicit VirtualDisplay(std::string folder);
    // Starts a program and waits until its output contains `readyText`.
    base::Result<pid_t> run(const std::string& program, std::vector<std::string> arguments,
                            const std::string& readyText);

    const std::string m_folder;
    std::string m_name;
    pid_t m_settingsPid = 0;
    control::Launcher m_launcher;  // kills both programs, even if the app crashes
};

}  // namespace raftarium::vnc
